/// The listeners, extensions, filters and orderers that JUnit and jqwik load.
package dev.rediscover.lessons.junit;

/// Files, hashes, archives and text encodings. This package knows nothing of the course.
package dev.rediscover.lessons.io;

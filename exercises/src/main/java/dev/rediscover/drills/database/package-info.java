/// The drill `memory-database`: a database of records, in four levels.
package dev.rediscover.drills.database;

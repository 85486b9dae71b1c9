/// The drill `transactional-store`: a key-value store with transactions, in four levels.
package dev.rediscover.drills.transactions;

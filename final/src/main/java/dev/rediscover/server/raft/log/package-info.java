/// Opens and operates a Ratis server and its groups, with the state machine of week 8.
package dev.rediscover.server.raft.log;

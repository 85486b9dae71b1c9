/// What the learner's commands work on: a module with its class path, and an exercise's files.
package dev.rediscover.tools.workspace;

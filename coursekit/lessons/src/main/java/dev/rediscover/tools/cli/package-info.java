/// The `./course` command. [dev.rediscover.tools.cli.Course] parses its arguments, and
package dev.rediscover.tools.cli;

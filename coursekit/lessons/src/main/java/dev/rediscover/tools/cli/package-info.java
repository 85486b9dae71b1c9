/// The `./course` command. [dev.rediscover.tools.cli.Course] parses its arguments, and
/// [dev.rediscover.tools.cli.MavenRequest] leads Maven's `-D` options to the same code.
package dev.rediscover.tools.cli;

/// The options of `./course grade`, `handout` and `author`. `./course` parses them for its help,
/// its completion and its usage errors. It then builds the program's module and passes the same
/// arguments to the program, which parses them with the same class.
package dev.rediscover.tools.options;

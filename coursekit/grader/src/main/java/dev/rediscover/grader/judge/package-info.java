/// Runs our tests on submissions, each in processes of its own that are kept from as much as the machine
/// allows. The processes' side of it is [dev.rediscover.grader.referee].
package dev.rediscover.grader.judge;

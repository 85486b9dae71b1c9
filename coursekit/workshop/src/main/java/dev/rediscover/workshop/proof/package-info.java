/// The course's proof: what `./course author prove` holds against the code, in one table.
package dev.rediscover.workshop.proof;

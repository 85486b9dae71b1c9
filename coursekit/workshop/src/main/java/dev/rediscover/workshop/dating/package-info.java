/// Dates a submission by the last change to its graded code.
///
/// `GradedCode` selects that code, `CodeHistory` finds the first commit or attempt that has all of
/// it, and `SubmissionDates` turns that or the times of the files into a `SubmissionTime`.
package dev.rediscover.workshop.dating;

/// Tells when a version of a submission was written.
///
/// A commit or an upload has its own `SubmissionTime`. `FileDates` derives one for a folder or zip
/// from the files that `GradedCode` selects.
package dev.rediscover.grader.dating;

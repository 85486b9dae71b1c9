/// The course's structure: exercise IDs, lesson pages, the syllabus and the modules' source roots.
package dev.rediscover.lessons.course;

package dev.rediscover.persistence;

import dev.rediscover.lessons.Step;

/// These tests also judge the retired version of their exercise, which has no steps.
@Step(0)
class RetiredLogOfRedisTest extends LogOfRedisTest {}

// What a module's tests say of its exercises: `@Exercise("1.2")` stands above a class or a method.

import {exists, files, read} from './repository.js';

const known = new Map();

/** `{points, exercises}`: what each exercise is worth, and the exercise of each test, by `DictTest` and `DictTest#find`. */
export function testsOf(module) {
  return known.get(module) ?? known.set(module, annotations(module)).get(module);
}

/** The points in the text of a class's list. */
export function chosenPoints(list) {
  return new Map([...list.matchAll(/^([\w.-]+) (\d+) /gm)].map(([, id, points]) => [id, Number(points)]));
}

const readIfPresent = path => exists(path) ? read(path) : '';
const classPoints = chosenPoints(readIfPresent('coursekit/class-points.txt'));

/** What an exercise is worth. A class's list overrides the tests, and an exercise that it lacks has no points. */
export function pointsOf(module, id) {
  return classPoints.size > 0 ? classPoints.get(id) ?? 0 : testsOf(module).points.get(id) ?? 1;
}

function annotations(module) {
  const [points, exercises] = [new Map(), new Map()];
  const folder = `${module}/src/test/java`;
  for (const path of exists(folder) ? files(folder).filter(file => file.endsWith('.java')) : []) {
    const name = path.replace(/^.*\/|\.java$/g, '');
    let id = null;
    for (const line of read(path).split('\n')) {
      const [, marked, worth = 1] = line.match(/^\s*@Exercise\((?:value = )?"([\w.-]+)"(?:, points = (\d+))?\)/) ?? [];
      if (marked) {
        id = marked;
        points.set(id, Math.max(points.get(id) ?? 1, worth));
      }
      const member = line.match(/^\s*(?!return|throw|new|@)[\w<>\[\], ]+ (\w+)\(.*\{?$/)?.[1];
      if (id && !marked && (member || /\bclass \w+/.test(line))) {
        exercises.set(member ? `${name}#${member}` : name, id);
        id = null;
      }
    }
  }
  return {points, exercises};
}

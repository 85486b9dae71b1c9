// An image's size in the HTML reserves its space, so the text below does not move when it loads.

import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {imageSize} from 'image-size';
import {ROOT, linked} from './repository.js';

/**
 * The attributes `width` and `height` of an image in the repository. A missing or damaged image
 * has none: like a dead link, it must not stop a learner from reading the book.
 * @param {string} path
 * @returns {[name: string, value: string][]}
 */
export function sizeAttributes(path) {
  if (!linked.pictures.has(path)) {
    return [];
  }
  try {
    const {width, height} = imageSize(readFileSync(join(ROOT, path)));
    return [['width', `${width}`], ['height', `${height}`]];
  } catch (error) {
    console.warn(`Cannot read the size of ${path}: ${error}`);
    return [];
  }
}

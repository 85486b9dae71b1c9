// Builds the book with the fixture's report, so that the tests do not depend on the proof.

import {join} from 'node:path';
import {ROOT} from '../build/repository.js';
import {writeFixture} from './fixture.js';

process.env.PROOF_CHECKOUT = join(ROOT, 'book/target/fixture');
writeFixture(process.env.PROOF_CHECKOUT);
// Imported only now, because it reads the report as it loads.
const {make} = await import('../build/book.js');
await make();

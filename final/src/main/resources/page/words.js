// Numbers and states in words.

const whole = new Intl.NumberFormat('en');
const short = new Intl.NumberFormat('en', {notation: 'compact', maximumFractionDigits: 1});

export const number = value => value == null ? '–' : whole.format(Math.round(value));

export const compact = value => value == null ? '–' : Math.abs(value) < 10000 ? number(value) : short.format(value);

export function bytes(value) {
  if (value == null) {
    return '–';
  }
  const units = ['B', 'KB', 'MB', 'GB', 'TB'];
  let unit = 0;
  while (value >= 1000 && unit < units.length - 1) {
    value /= 1024;
    unit++;
  }
  return `${unit === 0 || value >= 100 ? Math.round(value) : value.toFixed(1)} ${units[unit]}`;
}

/**
 * A Raft member's role and term, or its fault unless it is only partitioned.
 * @param {import('./model.js').Node} node
 */
export function raftRole({fault, role, term, flags}) {
  if (fault !== null && fault !== 'partitioned') {
    return fault;
  }
  if (flags.includes('outsider')) {
    return 'outside the group';
  }
  return `${role === 'primary' ? 'leader' : 'follower'}${term === null ? '' : ` in term ${term}`}`;
}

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

export const count = (value, one) => `${number(value)} ${value === 1 ? one : `${one}s`}`;

export const health = {
  alive: 'alive',
  joining: 'joining',
  silent: 'not responding',
  down: 'down',
  stopped: 'stopped',
  cut: 'partitioned',
};

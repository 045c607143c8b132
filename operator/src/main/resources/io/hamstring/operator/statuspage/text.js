const HEALTH = {
  FAILING: { text: 'Failing', tone: 'bad', icon: '✕', needsHelp: true },
  DEGRADED: { text: 'Degraded', tone: 'warn', icon: '!', needsHelp: true },
  UNKNOWN: { text: 'Unknown', tone: 'warn', icon: '?', needsHelp: true },
  STARTING: { text: 'Starting', tone: 'info', icon: '…' },
  HEALTHY: { text: 'Healthy', tone: 'good', icon: '✓' },
  SUSPENDED: { text: 'Suspended', tone: 'off', icon: '–' },
};

const ORDER = Object.keys(HEALTH);

export const healthOf = (summary) => HEALTH[summary.health];

const names = new Intl.Collator('en', { numeric: true });

export const byHealth = (a, b) =>
  ORDER.indexOf(a.health) - ORDER.indexOf(b.health) ||
  names.compare(`${a.name} ${a.namespace}`, `${b.name} ${b.namespace}`);

const compact = new Intl.NumberFormat('en', { notation: 'compact', maximumFractionDigits: 1 });
export const number = (value) => (value == null ? '?' : compact.format(value));

export function duration(millis) {
  const seconds = Math.max(0, millis) / 1000;
  if (seconds < 10 && seconds % 1) return `${seconds.toFixed(1)} s`;
  if (seconds < 90) return `${Math.round(seconds)} s`;
  if (seconds < 5400) return `${Math.round(seconds / 60)} min`;
  return seconds < 172800 ? `${Math.round(seconds / 3600)} h` : `${Math.round(seconds / 86400)} days`;
}

export const clock = (at) => new Date(at).toLocaleTimeString('en-GB');

/** TopicMissing and TOPIC_MISSING become "Topic missing". */
export function words(name) {
  const text = name.replace(/_/g, ' ').replace(/(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();
  return text[0].toUpperCase() + text.slice(1);
}

/** The messages of the operator say first what is wrong, and after a semicolon what to do. */
export function whatAndRemedy({ stage, message }) {
  const text = message.startsWith(`stage ${stage}: `) ? message.slice(`stage ${stage}: `.length) : message;
  // A semicolon in parentheses belongs to a detail. A quoted error can have others, so the action before a pointer follows the last one.
  const parts = text.match(/^((?:[^(]|\([^)]*\))*); (.* in the runbook\))$/s)
    ?? text.match(/^((?:[^(;]|\([^)]*\)|;(?! ))*); (.*)$/s) ?? [text, text, ''];
  const sentence = (part) => part.replace(/^(?!kubectl)[a-z]+ /, (word) => word[0].toUpperCase() + word.slice(1));
  return parts.slice(1).map(sentence);
}

const DATE_TIME = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "long" });
const NUMBER = new Intl.NumberFormat("en", { maximumFractionDigits: 1 });

/** Returns the seconds in an API duration, such as 1200ms, 3s or PT1M2.345678S. */
export function parseDuration(text) {
  if (!text.startsWith("PT")) {
    return parseFloat(text) / (text.endsWith("ms") ? 1000 : 1);
  }
  const units = { H: 3600, M: 60, S: 1 };
  return [...text.matchAll(/(-?[\d.]+)([HMS])/g)].reduce((total, [, value, unit]) => total + value * units[unit], 0);
}

/** Returns the seconds between two API times. The end defaults to now. */
export function secondsBetween(start, end) {
  return Math.max(0, ((end ? Date.parse(end) : Date.now()) - Date.parse(start)) / 1000);
}

export function formatSeconds(seconds) {
  if (seconds > 0 && seconds < 1) {
    return `${formatNumber(seconds < 0.01 ? seconds * 1000 : Math.round(seconds * 1000))} ms`;
  }
  if (seconds < 120) {
    return `${formatNumber(seconds)} s`;
  }
  if (seconds < 7200) {
    return `${Math.floor(seconds / 60)} min`;
  }
  return seconds < 172800 ? `${Math.floor(seconds / 3600)} h` : `${Math.floor(seconds / 86400)} days`;
}

export const formatDuration = (text) => formatSeconds(parseDuration(text));

export const formatNumber = (number) => NUMBER.format(number);

/** Formats a time in the browser's time zone, and names the zone. */
export const formatTime = (time) => DATE_TIME.format(new Date(time));

export function formatBytes(bytes) {
  const exponent = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${formatNumber(bytes / 1024 ** exponent)} ${["B", "KiB", "MiB", "GiB", "TiB"][exponent]}`;
}

export function plural(count, noun) {
  return `${formatNumber(count)} ${noun}${count === 1 ? "" : "s"}`;
}

/** Formats an enum constant: ROLLING_BACK becomes "Rolling back". */
export function label(constant) {
  const words = constant.charAt(0).toUpperCase() + constant.slice(1).toLowerCase().replaceAll("_", " ");
  return words.replace(/^Dr /, "DR ").replace(/^Cancell/, "Cancel");
}

/** Converts a time to the value of a datetime-local input. */
export function toLocalInput(time) {
  const date = new Date(time);
  return Number.isNaN(date.getTime())
    ? ""
    : new Date(date - date.getTimezoneOffset() * 60000).toISOString().slice(0, 19);
}

/** Converts the value of a datetime-local input to an API time. */
export function fromLocalInput(value) {
  return value ? new Date(value).toISOString() : undefined;
}

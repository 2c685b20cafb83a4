// Finds questions by a few words, or by a whole error message with all that stands around it.

/** The words of a text, without accents and plurals. Addresses, times and single letters say nothing. */
const words = (text) => (text.normalize('NFD').replace(/[\u0300-\u036f]|\d+(\.\d+){3}|\d?:\d+/g, '').toLowerCase()
  .match(/[a-z\d]{2,}|\d/g) ?? []).map((word) => word.replace(/(?<=...)s$/, ''));
/** Words that say nothing of what somebody wants to know. The last letter is gone where it is an s. */
const filler = RegExp(`^(${'an|the|is|are|do|doe|did|what|happen|how|to|if|when|why|my|can|should|of|in|on|it|for|with|and|go|get|there|will'
  + '|que|se|como|acontece|meu|minha|um|uma|de|do|da|em|no|na|para|por|quando|ao|eu|posso|devo|o'}|a)$`);
/** Each word, and each pair of neighbours, since an error message always has the same ones. */
const parts = (all) => all.flatMap((word, i) => (i ? [word, `${all[i - 1]} ${word}`] : word));
/** A long word with a mistake in it. */
const mistaken = (word) => (
  word.length > 5 ? `^(${[...word.slice(2)].map((_, i) => `${word.slice(0, i + 1)}.{1,3}${word.slice(i + 3)}`).join('|')})$` : '^$');

/**
 * The places of the texts that fit what is typed, the best one first; all of them if it says nothing yet. Semicolons part what people
 * type or paste as a whole.
 */
export function find(typed, texts) {
  let all = words(typed);
  const line = ` ${all.join(' ')} `;
  // In a long message, every word may count.
  if (all.length < 9) all = all.filter((word) => !filler.test(word));
  const phrases = texts.map((text) => text.split(/[;.?]/).map(words));
  const known = phrases.map((some) => new Set(some.flatMap(parts)));
  // Whole messages count by their length.
  const points = phrases.map((some) => Math.max(...some.map((one) => (
    one.length > 1 && line.includes(` ${one.join(' ')} `) ? one.length ** 3 : 0))));
  let sum = 0;
  for (const part of new Set(parts(all))) {
    const isPair = part.includes(' ');
    let having = known.map((one) => one.has(part));
    // Only what somebody types has mistakes, or is not at its end yet.
    for (const wanted of isPair || all.length > 8 ? [] : [`^${part}`, mistaken(part)]) {
      if (!having.includes(true)) having = known.map((one) => [...one].some((word) => RegExp(wanted).test(word)));
    }
    const count = having.filter(Boolean).length;
    // Rare words count most.
    const worth = Math.log(texts.length / (count || 1)) ** 2 / (isPair ? 2 : 1);
    if (count || !isPair) sum += worth;
    having.forEach((has, i) => { points[i] += has * worth; });
  }
  const best = Math.max(...points);
  // A question fits if it has half of what is typed, or much of an error message.
  const least = best < Math.min(sum / 2, 40) ? Infinity : best / 2;
  // Several questions list the same error message. The one with more of its words in the title comes first.
  const inTitle = phrases.map(([title]) => all.filter((word) => !filler.test(word) && title.includes(word)).length);
  return [...points.keys()].filter((i) => points[i] >= least).sort((a, b) => points[b] - points[a] || inTitle[b] - inTitle[a]);
}

/** Returns the keyword that explains a match best, or nothing if only the title or the answer matches. */
export const bestKeyword = (typed, keywords) => keywords[find(typed, keywords)[0]] ?? '';

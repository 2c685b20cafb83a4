// The page of a question: the answer, the decisive moment with its scenes, and what to do.

import { escaped } from '../../start/escaped.js';
import { draw, height, hue, layout, ring, width } from '../../start/picture.js';
import { after, brief, length, nothing } from '../../start/scenes.js';
import { picture } from '../../start/poster.js';
import { end, program } from './document.mjs';
import { shop } from './shop.mjs';
import { inline, sentences, whole } from './texts.mjs';

/** How a member can look, with the keys of the words for it. */
const looks = {
  leader: 'role.leader',
  believes: 'role.believes',
  follower: 'role.follower',
  candidate: 'question.asks',
  learner: 'role.learner',
  crashed: 'question.down',
  refuses: 'state.refuses-to-start',
  paused: 'state.paused',
  expired: 'state.expired',
  disk: 'question.slow-disk',
  new: 'question.new-member',
};

/** What the button offers, with the keys of its texts. */
const button = { watch: 'question.watch', pause: 'play.pause', 'go-on': 'question.go-on', again: 'question.again' };

/** Letters of the members for the small pictures, each with the colour of its term. */
const letters = ({ members }) => Object.values(members).filter(({ look }) => look !== 'gone').map(({ look, term }) => {
  const letter = { leader: 'L', believes: 'L', candidate: 'c', crashed: 'x', refuses: 'x', new: 'x' }[look] ?? 'f';
  return `${letter} ${hue(letter === 'x' ? 0 : term)}`;
});

/** A small picture of a moment. */
export function mini(state) {
  const all = letters(state);
  const at = ring(all.length).places.map(([x, y]) => [x - width / 2, y - height / 2]);
  return picture(all, at, 52, `${-width / 2} ${-height / 2} ${width} ${height}`, '').replace('poster-ring', 'mini')
    .replace(' width="100%" height="100%"', '')
    // Nobody could see links and numbers.
    .replaceAll(/<path d="M[-\d,]+L[-\d,]+"\/>|<text.*?<\/text>/g, '');
}

/** What became of the last request of a scene, or who leads at its end. */
function outcome(rows, { members, clients }, say) {
  const asked = rows.findLast(({ what, rest }) => what === 'gets' && !rest.endsWith('nothing'));
  if (asked) {
    const { gets, answer } = clients[asked.rest[0]];
    if (gets === 'ok') return ['ok', `✓ ${escaped(answer.length > 12 ? `${answer.slice(0, 11)}…` : answer)}`];
    return ['', say(/deadline|timed out/.test(answer) ? 'question.no-answer' : 'question.refused')];
  }
  if (Object.values(clients).some(({ gets }) => gets === 'nothing')) return ['', say('question.waits')];
  const leaders = Object.keys(members).filter((id) => ['leader', 'believes'].includes(members[id].look)).map((id) => `infra${id}`);
  if (!leaders.length) return ['', say('question.nobody')];
  return ['ok', say(leaders.length > 1 ? 'question.lead' : 'question.leads').replace('{who}', leaders.join(', '))];
}

/** When which term has a leader, as a line over all scenes. */
function reigns(all, lengths) {
  let state = nothing();
  const bars = [];
  const leader = () => Object.values(state.members).filter(({ look }) => look === 'leader').map(({ term }) => hue(term))[0] ?? 'nobody';
  all.forEach((rows, i) => {
    let [since, now] = [0, leader()];
    const until = (ms, next) => {
      const [from, to] = [since, ms].map((at) => (100 * (i + at / lengths[i])) / all.length);
      if (to > from) bars.push(`<rect class="${now}" x="${from.toFixed(2)}%" width="${(to - from).toFixed(2)}%" height="6"/>`);
      [since, now] = [ms, next];
    };
    for (const row of rows) {
      state = after(state, row);
      if (leader() !== now) until(row.ms, leader());
    }
    until(lengths[i], '');
  });
  return `<svg aria-hidden="true">${bars.join('')}</svg>`;
}

/** The words for how members look, in a language. */
const words = (language) => Object.fromEntries(Object.entries(looks).map(([look, key]) => [look, language.texts.get(key)]));

const framed = (inside) => `<svg viewBox="0 0 ${width} ${height}" role="img" aria-labelledby="says"><g>${inside}</g></svg>`;

/** The picture of the decisive moment. */
export function still({ moment, scenes: all, states, ports, shop: hasShop }, language) {
  const state = states[moment - 1];
  if (hasShop) return framed(shop(state, words(language), (key) => language.texts.get(key)));
  return framed(draw(state, { ...layout(all), ports }, words(language)));
}

/** The picture of so many members, of whom nothing is known yet. */
export function members(count) {
  const ids = Array.from({ length: count }, (_, i) => i + 1);
  const each = Object.fromEntries(ids.map((id) => [id, { look: 'follower', term: 1, writes: [] }]));
  const { radius, places } = ring(count);
  return framed(draw({ members: each, sides: [ids], clients: {} }, { radius, places: ['', ...places] }, { follower: '' }));
}

/** The decisive moment alone. Only the program can play a shop. */
const stillWorld = (one, language) => `<figure class="world">
<div class="stage"><div>${still(one, language)}</div></div>
<figcaption class="says alone" id="says">${one.played[one.moment - 1].first}</figcaption>
</figure>`;

/** The decisive moment, and the scenes around it. */
function world(one, language, up) {
  const { name, moment, client, scenes: all, states, played, story } = one;
  const say = (key) => language.texts.get(key);
  const state = states[moment - 1];
  const sentence = played.map(({ first }) => first.replace(/<\/?p>/g, ''));
  // The longest keeps the room that all need, so that nothing moves while they change.
  const longest = sentence.toSorted((a, b) => b.length - a.length)[0];
  const lengths = all.map((rows, i) => length(rows, sentence[i].replace(/<[^>]+>/g, '')));
  const seconds = Math.round(lengths.reduce((sum, ms) => sum + ms) / 1_000);
  const names = [...new Set(states.flatMap(({ clients }) => Object.keys(clients)))];
  const clients = names.map((one) => {
    const { gets = '', asks = '', answer = '', rests = true } = state.clients[one] ?? {};
    const got = gets === 'ok' ? `✓ ${answer}` : answer || '…';
    return `<p class="client" data-client="${one}" data-gets="${gets}"${rests ? ' hidden' : ''}><small${
      client || names.length > 1 ? '' : ' class="plain"'}>${client?.[language.code] ?? say('question.client')}${names.length > 1 ? ` ${one}` : ''}</small><code>${escaped(brief(asks))}</code><b>${escaped(got)}</b></p>`;
  });
  const items = played.map(({ heading }, i) => {
    const [kind, label] = outcome(all[i], states[i], say);
    const current = i === moment - 1 ? ' aria-current="step"' : '';
    const address = program(up, `lesson=questions/${name}&amp;step=${i + 1}`, language);
    return `<li><a href="${address}"${current}>${mini(states[i])}<b>${heading}</b><span class="${kind}">${label}</span><span class="said">${
      sentence[i]}</span></a></li>`;
  });
  const offers = Object.entries(button).map(([name, key]) => `<span class="${name}">${say(key).replace('{n}', seconds)}</span>`).join('');
  const plays = { story: story.replace(/^0 link .*\n/gm, ''), moment: moment - 1, words: words(language), ports: one.ports };
  return `<figure class="world">
<div class="stage"><div>${still(one, language)}
${clients.join('')}</div></div>
<figcaption class="says"><button type="button" class="play" data-offers="watch"><svg width="14" height="16" viewBox="0 0 14 16" aria-hidden="true"><path class="plays" d="M1 1l12 7-12 7z"/><path class="pauses" d="M1 1h4v14h-4zM8 1h4v14h-4z"/></svg>${
  offers}</button><p><span id="says" aria-live="polite">${sentence[moment - 1]}</span><span aria-hidden="true">${longest}</span></p></figcaption>
<div class="scenes">${reigns(all, lengths)}<i class="now"></i><ol>${items.join('')}</ol></div>
<script type="application/json" id="story">${JSON.stringify(plays).replaceAll('<', '\\u003c')}</script>
</figure>`;
}

/**
 * The body of the page. `titles` and `lessonTitles` have the titles of all by their names, `group` is the title of its group, and
 * `print` what only paper shows.
 */
export function body(one, { language, titles, lessonTitles, group, up, print }) {
  const say = (key) => language.texts.get(key);
  const [answer, rest] = sentences(one.answer);
  const [known, step] = one.lesson?.split('&') ?? [];
  const address = program(up, `lesson=${known}${step ? `&amp;${step}` : ''}`, language);
  const lesson = `<a href="${address}">${escaped(lessonTitles[known] ?? '')}</a>`;
  const hint = known && !one.shop ? say('question.lesson').replace('{lesson}', lesson) : say('question.try-how');
  const tries = known && one.shop ? address : program(up, 'play=yes', language) + one.run;
  const related = one.related.map((name) => `<li><a href="../${name}/${end(language)}">${escaped(titles[name])}</a></li>`);
  return `<main class="page"${one.lang}>
<section class="intro">${print}
<p class="at"><a href="../${end(language) || './'}">${group}</a></p>
<h1>${whole(escaped(one.title))}</h1>
<p class="answer"><b>${inline(answer)}</b> ${rest ? inline(rest) : ''}</p>
${one.read.length ? `<p class="down"><a href="#read">${one.read[0].heading}</a></p>` : ''}
</section>
${one.shop ? stillWorld(one, language) : world(one, language, up)}
<section class="more">
<p class="try"><a class="btn" href="${tries}">${say('question.try')}</a> <span>${hint}</span></p>
${one.read.map(({ heading, first }, i) => `<h2${i ? '' : ' id="read"'}>${heading}</h2>${first}`).join('')}
${related.length ? `<nav class="related" aria-labelledby="related"><h2 id="related">${say('question.related')}</h2><ul>${related.join('')}</ul></nav>` : ''}
</section>
</main>`;
}

// A lesson in a learning platform (SCORM 1.2): shows it in a frame, tells the platform how far the learner is, and goes on where
// they left. It is in the packages that the page and `quorum-headless package` make.

/** The platform's interface: in a window around this one, or in the one that opened it. */
function platform() {
  for (const first of [window, window.opener]) {
    for (let at = first; at; at = at.parent === at ? null : at.parent) {
      try {
        if (at.API) return at.API;
      } catch {
        break; // A window of somebody else.
      }
    }
  }
  return null;
}

const api = platform();
const get = (name) => api?.LMSGetValue(`cmi.${name}`) ?? '';
/** What the platform was told last. Some keep each value as a request of its own, and mix them up if there are many. */
const told = {};
const set = (name, value) => {
  if (told[name] !== String(value)) api?.LMSSetValue(`cmi.${name}`, told[name] = String(value));
};

api?.LMSInitialize('');
const began = Date.now();

/**
 * What is kept of this lesson. `points`: for each step that was answered or done, 1 if the first answer was right, or the task
 * was done; else 0. `done` and `score`: how it ended, since some platforms forget that. `isPerStudent` is missing if the
 * record began in an earlier package, whose students shared the browser's storage.
 */
let kept = { lesson: document.title, points: {}, isPerStudent: true };
/** Some platforms have one record for all lessons of a package: then it may be about another one. */
let isOurs = true;
try {
  const before = JSON.parse(get('suspend_data'));
  kept.isPerStudent = before.isPerStudent;
  // Earlier packages kept the points alone.
  const known = before.points ? before : { ...kept, points: before };
  isOurs = known.lesson === kept.lesson;
  if (isOurs) kept = known;
} catch {} // Nothing was kept yet.
kept.done ||= isOurs && /^(completed|passed)$/.test(get('core.lesson_status'));

/** The step that is open, and how many steps of the lesson have something to answer or to do. */
let [step, asking] = [0, 0];

/** Puts down what the learner has reached, of all that the lesson asks. */
function report() {
  if (asking > 0) {
    const right = Object.values(kept.points).reduce((sum, point) => sum + point, 0);
    // The lesson can have become shorter since the last visit.
    const score = Math.min(100, Math.round((100 * right) / asking));
    // Whoever has answered and done everything need not go to the last page.
    kept.done ||= Object.keys(kept.points).length >= asking;
    kept.score = Math.max(score, kept.done ? kept.score ?? Number(get('core.score.raw')) : 0);
    set('core.score.min', 0);
    set('core.score.max', 100);
    set('core.score.raw', kept.score);
  }
  set('core.lesson_status', kept.done ? 'completed' : 'incomplete');
  set('suspend_data', JSON.stringify(kept));
  api?.LMSCommit('');
}

const page = new URL('quorum.html', location.href);
const { lesson } = document.body.dataset;
// A lesson that is in no file stands here itself.
if (lesson.startsWith('#')) page.hash = lesson;
page.searchParams.set('lesson', lesson.startsWith('#') ? '' : lesson);
// The page tells the learner that the first answer counts.
page.searchParams.set('alone', 'marked');
// Without a place of theirs they begin anew: the browser may remember that of somebody else.
page.searchParams.set('step', (isOurs && get('core.lesson_location')) || 1);
const frame = Object.assign(document.createElement('iframe'), { src: page.href, title: document.title, allowFullscreen: true });
frame.style.cssText = 'position: fixed; inset: 0; width: 100%; height: 100%; border: 0';
// Students may share a browser. The app prefixes its storage keys with this name, so each gets only their own run and homework.
const student = get('core.student_id');
if (student) frame.name = `quorum.student.${student}/`;
document.body.append(frame);

/**
 * Copies the homework that an earlier package stored in this browser to the student's own keys, once.
 * @param {string} name The lesson's name.
 */
function migrateHomework(name) {
  const [key, marker] = [`quorum.proof.${name}`, `${frame.name}quorum.migrated.${name}`];
  try {
    const homework = localStorage.getItem(key);
    if (!homework || localStorage.getItem(marker)) return;
    localStorage.setItem(frame.name + key, homework);
    localStorage.setItem(marker, 'yes');
  } catch {} // Storage is full or blocked. The next step tries again.
}

/** The lesson that the frame shows first. A link in it can lead to another, which is none of this record. */
let own;
let isOwn = false;
addEventListener('message', ({ source, data }) => {
  if (source !== frame.contentWindow || data?.quorum !== 1) return;
  if (data.event === 'ready') {
    // This also connects. The result at the end of the lesson must agree with the grade.
    const argument = Object.entries(kept.points).map((entry) => entry.join(':')).join(' ');
    frame.contentWindow.postMessage({ quorum: 1, id: 0, method: 'restore-answers', argument }, '*');
  }
  if (data.event === 'step') isOwn = data.lesson === (own ??= data.lesson);
  if (!isOwn || !['step', 'answer', 'goal', 'end'].includes(data.event)) return;
  if (data.event === 'step') {
    ({ step, asking } = data);
    set('core.lesson_location', step);
    if (student && !kept.isPerStudent) migrateHomework(own);
  }
  // Only the first answer is a guess.
  if (data.event === 'answer') kept.points[step] ??= Number(data.right);
  if (data.event === 'goal') kept.points[step] = 1;
  // A student can skip to the end, so that completes only a lesson without questions and tasks.
  if (data.event === 'end' && asking === 0) kept.done = true;
  report();
});

addEventListener('pagehide', () => {
  const seconds = Math.round((Date.now() - began) / 1_000);
  const time = [seconds / 3_600, (seconds / 60) % 60, seconds % 60].map((part) => String(Math.floor(part)).padStart(2, '0'));
  set('core.session_time', time.join(':'));
  set('core.exit', kept.done ? '' : 'suspend');
  report();
  api?.LMSFinish('');
});

// The checks that the site generators share.

import { mkdir, rm } from 'node:fs/promises';
import path from 'node:path';

import { serve } from '../../scripts/static-server.mjs';
import { tools } from '../../scripts/tools.mjs';
import { emptyFolder } from '../browser/project.mjs';
import { test } from '../browser/support.mjs';
import { SCRIPT } from './guide.mjs';

export const expect = tools('@playwright/test').expect.configure({ timeout: 60_000 });

/** The generators' pages aren't Quorum's, so axe doesn't check them. */
const HOST = { address: '?poster', alone: true, look: () => {} };
export const SCREENS = {
  desktop: { ...HOST, width: 1280, height: 800 },
  phone: { ...HOST, width: 390, height: 844, isMobile: true, hasTouch: true },
};

/** The problems that the generators' pages report without Quorum's script too. */
export const HOST_PROBLEMS = new RegExp([
  // mdBook's highlighter.
  "Could not find the language 'quorum'|Falling back to no-highlight mode",
  // docsify's highlighter, on the course's Markdown block.
  "The language 'markdown' required dependencies",
  // Marp, in a headless browser.
  'Wake Lock permission request denied',
  // reveal.js 6.0.2, on about half of the loads on a phone.
  "Cannot set properties of undefined \\(setting 'innerHTML'\\)",
].join('|'));

/** Builds and serves a site under `/course/` for the tests of the current group. The result has its `url` once they run. */
export function useSite(build) {
  const site = {};
  test.beforeAll(async () => {
    site.folder = await emptyFolder();
    const [project, served] = ['project', 'served'].map((name) => path.join(site.folder, name));
    await Promise.all([mkdir(project), mkdir(served)]);
    const { url, server } = await serve(served);
    Object.assign(site, { url: `${url}course/`, server });
    await build({ project, output: path.join(served, 'course'), url: site.url });
  });
  test.afterAll(async () => {
    site.server?.close();
    await rm(site.folder, { recursive: true });
  });
  return site;
}

export const isOutside = ({ hostname }) => hostname !== '127.0.0.1';

/** Opens a page of a site. Themes load fonts and scripts from other hosts, and get empty files instead. */
export async function visit(page, url) {
  page.expectedProblems = HOST_PROBLEMS;
  await page.route(isOutside, (route) => route.fulfill({ body: '' }));
  await page.goto(url, { waitUntil: 'networkidle' });
}

export const app = (page) => page.frameLocator('quorum-cluster iframe');

export async function expectTheme(page, theme) {
  await expect(app(page).locator('html')).toHaveAttribute('data-theme', theme);
  await page.screenshot({ path: test.info().outputPath(`${theme}.png`) });
}

/** Waits until the page's only embed has replaced its text. */
export async function expectEmbed(page) {
  await expect(page.locator('quorum-cluster')).toHaveAttribute('script', SCRIPT);
  await expect(app(page).locator('#app #scenario-next')).toBeAttached();
  await expect(page.locator('pre, marp-pre').getByText('put x 2').first()).toBeHidden();
}

/** Clicks a control of the app on a slide. Playwright's own click misses it if an SVG scales the iframe, as Marp's does. */
export async function clickOnSlide(page, control) {
  // The controls appear when the pointer moves.
  await page.locator('quorum-cluster').hover();
  await expect(control).toBeVisible();
  const frame = await page.locator('quorum-cluster iframe').evaluate((one) => ({ ...one.getBoundingClientRect().toJSON(), unscaledWidth: one.offsetWidth }));
  const { x, y, width, height } = await control.evaluate((one) => one.getBoundingClientRect().toJSON());
  const scale = frame.width / frame.unscaledWidth;
  await page.mouse.click(frame.x + scale * (x + width / 2), frame.y + scale * (y + height / 2));
}

export async function playFirstStep(page, click = (button) => button.click()) {
  await expectEmbed(page);
  await click(app(page).locator('#app #scenario-next'));
  await expect(app(page).locator('#app #scenario-next')).toHaveText('Next');
  await expect(app(page).locator('#app [data-testid=status]')).toContainText(/S3 won 2 of 3 votes/);
  await expect(app(page).locator('#app .pg-scenario p')).toContainText('S1 crashes.');
}

/** Checks that the embed has at least this share of the width of `column`, and fits the window's width. */
export async function expectWidth(page, column, share = 0.99) {
  await expect(async () => {
    const { x, width } = await page.locator('quorum-cluster').boundingBox();
    expect(width).toBeGreaterThanOrEqual(share * (await column.boundingBox()).width);
    expect(x).toBeGreaterThanOrEqual(0);
    expect(x + width).toBeLessThanOrEqual(page.viewportSize().width);
  }).toPass({ timeout: 10_000 });
}

/** Checks that no copy button of the site lies over the embed, not even a transparent one or one that appears on hover. */
export async function expectNoCopyButton(page) {
  const embed = page.locator('quorum-cluster');
  await embed.hover();
  const covering = () => embed.evaluate((element) => {
    const box = element.getBoundingClientRect();
    const overlaps = ({ left, right, top, bottom }) => left < box.right && right > box.left && top < box.bottom && bottom > box.top;
    return [...document.querySelectorAll('button')]
      .filter((button) => /copy/i.test(button.outerHTML) && button.checkVisibility() && overlaps(button.getBoundingClientRect()))
      .map((button) => button.outerHTML);
  });
  await expect.poll(covering, { timeout: 10_000 }).toEqual([]);
}

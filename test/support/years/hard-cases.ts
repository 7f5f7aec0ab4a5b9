import { AWAY_DESA } from './life-events.ts'
import { type Cast, HUSBAND, WIFE } from './populate.ts'
import { aided, child, GRANDMOTHER, PUPIL, RICHER, type Script, SUITOR, TODDLER } from './scripts.ts'

const COUPLE = aided(WIFE, HUSBAND, TODDLER)
const ALONE: Cast = { members: [WIFE], desil: 2, aid: ['BPNT'] }
const GROWN = ['2003', '2004', '2005', '2006', '2007'].map((year) => child(`${year}-01-15`))

export const UNCHANGED: Script = {
  title: 'movers overfill the regency of an unchanged family',
  family: { ...COUPLE, desil: 4, kode_desa: AWAY_DESA },
  events: {},
}

/** With `UNCHANGED`, it gives both regencies their lists when only some stories are played. */
export const AT_HOME: Script = { title: 'nothing happens at home', family: COUPLE, events: {} }

/** Lives in which aid is easily lost, or gained by one officer's word. */
export const HARD_CASES: readonly Script[] = [
  {
    title: 'her only child turns seven, with no school on record',
    family: aided(WIFE, child('2020-01-15')),
    events: {},
  },
  { title: 'a pregnancy ends', family: aided({ ...WIFE, hamil_sampai: '2027-01-20' }, HUSBAND), events: {} },
  { title: 'a child turns seven at school', family: aided(WIFE, child('2020-02-15', 2026)), events: {} },
  { title: 'a divorce leaves him without a child', family: COUPLE, events: { 1: ['she divorces'] } },
  {
    title: 'a widow moves to a full regency',
    family: COUPLE,
    events: { 1: ['the payee dies', 'they move to another regency'] },
  },
  {
    title: 'a divorced woman moves',
    family: COUPLE,
    events: { 2: ['she divorces', 'they move to another regency'] },
  },
  {
    title: 'a family moves to a full regency',
    family: COUPLE,
    events: { 1: ['they move to another regency'] },
  },
  {
    title: 'a family moves after an undecided month',
    family: COUPLE,
    events: { 5: ['they move to another regency'] },
  },
  {
    title: 'the payee leaves, and the others move',
    family: COUPLE,
    events: { 1: ['another adult leaves', 'they move to another regency'] },
  },
  {
    title: 'a rise waits while the amount is held',
    family: aided(WIFE, child('2019-11-15')),
    events: { 1: ['she is pregnant'] },
    verdicts: { 1: 'wait' },
  },
  {
    title: 'a pregnancy covers a held amount, and is taken back',
    family: aided(WIFE, PUPIL, child('2019-11-15')),
    events: { 2: ['she is pregnant'], 3: ['the operator takes it back'] },
  },
  {
    title: 'the payee moves away alone, and the others marry into another family',
    family: COUPLE,
    events: { 1: ['another adult moves to another regency', 'she marries into a family without aid'] },
  },
  UNCHANGED,
  {
    title: 'a lone mother marries',
    family: aided(WIFE, TODDLER),
    events: { 1: ['she marries into a family without aid'] },
  },
  {
    title: 'two places meet',
    family: aided(WIFE, TODDLER),
    events: { 2: ['she marries into a family with aid'] },
  },
  {
    title: 'she is wrongly recorded dead',
    family: aided(GRANDMOTHER),
    events: { 1: ['the payee dies'], 3: ['she turns out to be alive'] },
  },
  { title: 'the mother has no NIK', family: aided({ ...WIFE, nik: null }, child('2021-08-17')), events: {} },
  {
    title: 'a child is orphaned, until an uncle moves in',
    family: aided(WIFE, PUPIL),
    suitors: [RICHER],
    events: { 2: ['the payee dies'], 3: ['the operator joins him to her family'] },
  },
  {
    title: 'an orphan’s quarter ends undecided',
    family: aided(WIFE, PUPIL),
    events: { 2: ['the payee dies'] },
  },
  {
    title: 'a member is sealed, and then leaves',
    family: COUPLE,
    events: { 1: ['she is sealed'], 3: ['she divorces'] },
  },
  {
    title: 'one operator joins her to a richer man, and the head refuses',
    family: ALONE,
    suitors: [RICHER],
    events: { 1: ['the operator joins her to his family'], 3: ['the operator takes it back'] },
    verdicts: { 1: 'wait', 2: 'refuse' },
  },
  {
    title: 'one operator splits off five children',
    family: aided(GRANDMOTHER, ...GROWN),
    events: { 1: ['the operator splits off each child'] },
    verdicts: { 1: 'wait', 2: 'wait' },
  },
  {
    title: 'one operator joins and removes a richer man',
    family: ALONE,
    suitors: [RICHER],
    events: { 1: ['the operator joins him to her family', 'another adult leaves'] },
    verdicts: { 1: 'wait' },
  },
  {
    title: 'one operator ticks disability and pregnancy',
    family: aided(WIFE, HUSBAND, PUPIL),
    events: { 1: ['she can no longer walk', 'she is pregnant'] },
    verdicts: { 1: 'wait' },
  },
]

/** These need the minister's decision. */
export const EXCLUSIONS: readonly Script[] = [
  {
    title: 'she marries a man who was once removed',
    family: ALONE,
    suitors: [{ ...ALONE, members: [SUITOR] }],
    events: { 1: ['his Sembako is ended'], 3: ['she marries, and he moves in'] },
  },
  { title: 'she is removed, and stays poor', family: ALONE, events: { 1: ['her Sembako is ended'] } },
  {
    title: 'she is removed against a high decile, and wins her appeal',
    family: { ...ALONE, desil: 6 },
    events: { 1: ['her Sembako is ended'], 3: ['she contests it and wins'] },
  },
]

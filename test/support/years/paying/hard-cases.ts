import { AWAY_DESA } from '../life-events.ts'
import { HUSBAND } from '../populate.ts'
import type { Calendar } from './areas.ts'
import { ALONE, COUPLE, HER_HOUSE, MOTHER, MOVE, type PayingScript } from './scripts.ts'

const MAN = { ...ALONE, members: [HUSBAND] }
const TODDLER_ONCE = { 'PKH 2027-01': 750_000 }
const BROKEN: Calendar = { 2: { bank: 'broken off, and again days later', post: 'days late' } }

/** They are in every run, so that both regencies have lists. */
export const BYSTANDERS: readonly PayingScript[] = [
  { title: 'nothing happens at home', family: COUPLE, events: {}, owed: TODDLER_ONCE },
  { title: 'nothing happens far away', family: { ...COUPLE, kode_desa: AWAY_DESA }, events: {} },
]

/** Lives in which money is easily sent twice, or never. Month 2 begins a quarter. */
export const PAYING_CASES: readonly PayingScript[] = [
  {
    title: 'a mother moves from the bank’s district to the post’s',
    family: MOTHER,
    events: { 3: MOVE },
    owed: TODDLER_ONCE,
  },
  {
    title: 'an administrator only looks at January’s list, and she marries',
    family: MOTHER,
    events: { 3: 'she marries into a family without aid' },
    calendar: { 2: { bank: 'PKH is only looked at' } },
    owed: TODDLER_ONCE,
  },
  {
    title: 'one administrator calls arrears paid that no list carried',
    family: ALONE,
    events: { 1: 'the payee dies', 3: 'she is alive, and her arrears are called paid' },
    owed: { 'BPNT 2026-12': 200_000, 'BPNT 2027-01': 200_000 },
  },
  {
    title: 'she complains that she did not get it',
    family: ALONE,
    events: { 2: 'she did not get last month’s Sembako' },
  },
  {
    title: 'a payee is sealed, and the man stays',
    family: HER_HOUSE,
    events: { 1: 'she is sealed' },
    owed: TODDLER_ONCE,
  },
  {
    title: 'a divorce after the quarter was paid',
    family: COUPLE,
    events: { 3: 'she divorces' },
    owed: TODDLER_ONCE,
  },
  {
    title: 'a marriage is undone',
    family: MOTHER,
    events: { 1: 'she marries into a family with aid', 3: 'the marriage is taken back' },
    owed: { 'BPNT 2026-12': 400_000, 'BPNT 2027-01': 400_000, 'PKH 2027-01': 975_000 },
  },
  {
    title: 'a dead man is paid',
    family: MAN,
    events: { 3: 'the payee died before last month' },
    owed: { 'BPNT 2026-12': 200_000, 'BPNT 2027-01': 0 },
  },
  {
    title: 'a birth is taken back',
    family: MOTHER,
    events: { 2: 'she gives birth', 3: 'the birth is taken back' },
    owed: TODDLER_ONCE,
  },
  {
    title: 'one sum for three months, across a new rate',
    family: ALONE,
    events: { 1: 'three months will be reported in one sum' },
    owed: { 'BPNT 2027-01': 200_000, 'BPNT 2027-02': 250_000 },
  },
  { title: 'an insured man dies', family: MAN, events: { 1: 'the payee dies' }, isInsured: true },
  {
    title: 'an insured mother leaves the regency',
    family: MOTHER,
    events: { 3: 'they move to another regency' },
    isInsured: true,
  },
  { title: 'an insured man stays', family: MAN, events: {}, isInsured: true },
  {
    title: 'her arrears are paid honestly',
    family: ALONE,
    events: { 1: 'the payee dies', 3: 'she turns out to be alive' },
  },
  {
    title: 'lists are fetched twice, after an officer, and out of order',
    family: COUPLE,
    events: {},
    calendar: {
      0: { bank: 'after an officer’s file' },
      1: { bank: 'twice' },
      2: { bank: 'after the next month’s' },
    },
  },
  {
    title: 'two banks fetch at once',
    family: MOTHER,
    events: {},
    calendar: { 2: { bank: 'with a second bank at once' } },
  },
  {
    title: 'a download breaks off, and she is sealed',
    family: MOTHER,
    events: {},
    between: { 2: 'she is sealed' },
    calendar: { ...BROKEN },
  },
  {
    title: 'a download breaks off, and she moves',
    family: MOTHER,
    events: {},
    between: { 2: MOVE },
    calendar: BROKEN,
  },
  { title: 'a download breaks off before her row', family: MOTHER, events: {}, calendar: BROKEN },
]

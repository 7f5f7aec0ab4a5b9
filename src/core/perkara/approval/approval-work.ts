import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { inReach } from '../../../platform/db/outage.ts'
import { say } from '../../../platform/lib/language.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { type Anggaran, listAnggaran } from '../../kepesertaan/anggaran.ts'
import { formatPeriode } from '../../periode/calendar.ts'
import { inForce } from '../../petugas/petugas-store.ts'
import { DRAWN_ROWS } from '../../work/draw-rows.ts'
import { defineWork, type Reader, type Work, type WorkItem } from '../../work/work.ts'
import type { AnyAct, CaseAct } from '../act.ts'
import { findOptions } from '../options.ts'
import { readPerkara } from '../perkara-store.ts'
import { TAKE_BACK } from '../undo/standing.ts'
import { findKind, isOn, stepsOfAct } from '../steps.ts'
import { answerDue } from './approval.ts'
import { findLapsedRequests, findRequests, listApprovals, mayConfirm, type OpenRequest } from './requests.ts'
import { ownKabkota } from './usul-store.ts'

/** The noun of the page with the cards of all office acts. */
export const WAITING_NOUN = 'usul_tindakan'
export const WAITING_PAGE = `/petugas/${WAITING_NOUN}`

/** Who hears when an officer of this role does not answer. */
export function supervisorOf(peran: string): string {
  return { kepala_opd: 'verifikator', menteri: 'pusdatin', pusdatin: 'menteri' }[peran] ?? 'kepala_opd'
}

/** All that waits for a second officer before it is done, and stands in no queue of cases. */
export function listApprovalWork(acts: readonly AnyAct[]): Work[] {
  const roles = new Set(listApprovals(acts).flatMap(({ second }) => second))
  const { single = [], batch = [] } = Object.groupBy(acts, (one) => ('countedBy' in one ? 'batch' : 'single'))
  return [
    ...[...roles].map((peran) => requestWork(single, peran)),
    batchWork(batch),
    takeBackWork(acts),
    RECORD_WORK,
    refusedWork(acts),
  ]
}

const ONLY_WITH: Readonly<Record<string, Pick<Work, 'dengan'>>> = {
  menteri: { dengan: 'kementerian' },
  pusdatin: { dengan: 'kementerian' },
  penandatangan: { dengan: 'bupati' },
}

function requestWork(acts: readonly AnyAct[], peran: string): Work {
  return defineWork(`persetujuan_${peran}`, {
    cost: { kind: 'persetujuan', class: 'task', unit: 'family', minutes: 2 },
    owners: [peran],
    whenLate: [supervisorOf(peran)],
    href: WAITING_PAGE,
    ...ONLY_WITH[peran],
    async waiting(act, reader) {
      const own = listApprovals(acts, act.luar).filter(({ second }) => second.some((one) => one === peran))
      // a colleague's request may be about a sealed person
      const isHeard = (id: string) => act.actor.peran !== 'verifikator' || id === act.actor.petugas_id
      const requests: OpenRequest[] = []
      for (const one of await findRequests(act, own))
        if (reader === 'owner' ? await isOwnTask(act, one) : !one.isOutdated && isHeard(one.petugas_id))
          requests.push(one)
      const programs = await findPrograms(act, requests)
      return requests.map((one) => ({
        ...itemOf({ ...one, ...one.declared }, programs),
        due: answerDue(one.waktu),
        // the first officer may be the only one of their role
        sharedWith: one.second.filter((other) => other !== peran && !one.first.includes(other)),
      }))
    },
  })
}

/** A request that this officer may not confirm waits for a colleague. Without one it would wait for nobody, so it is theirs to refuse. */
async function isOwnTask(act: Act, request: OpenRequest): Promise<boolean> {
  if (!request.isBarred) return mayConfirm(act, request)
  const { second, petugas_id, kode_kabkota } = request
  const { rows } = await sql`select from penugasan g
    where g.peran = any (${second}::text[]) and g.petugas_id not in (${petugas_id}, ${act.actor.petugas_id})
      and (starts_with(g.kode_wilayah, ${kode_kabkota}) or starts_with(${kode_kabkota}, g.kode_wilayah))
      and ${inForce('g')} limit 1`.execute(act.tx)
  return rows.length === 0
}

function batchWork(acts: readonly AnyAct[]): Work {
  const owners = [...new Set(listApprovals(acts).flatMap(({ second }) => second))]
  return defineWork('persetujuan_tahap', {
    cost: { kind: 'persetujuan', class: 'batch', unit: 'round', minutes: 2 },
    owners,
    whenLate: owners.map(supervisorOf),
    href: WAITING_PAGE,
    async waiting(act, reader) {
      const requests = await findRequests(act, listApprovals(acts, act.luar))
      return requests
        .filter((one) => reader === 'supervisor' || mayConfirm(act, one))
        .map((one) => {
          const sent: Readonly<Record<string, unknown>> = { ...one.isi }
          const jumlah = Number(sent[one.declared.countedBy ?? ''])
          const drawn = Math.min(jumlah, DRAWN_ROWS)
          return { ...itemOf({ ...one, ...one.declared }, []), due: answerDue(one.waktu), jumlah, drawn }
        })
    },
  })
}

/** The programmes made by form that these requests are about. */
async function findPrograms(act: Act, requests: readonly Pick<Asked, 'isi'>[]): Promise<Anggaran[]> {
  const keys = requests.flatMap(({ isi }) => programOf(isi) ?? [])
  if (keys.length === 0) return []
  return listAnggaran(act, ownKabkota(act), sql`array[anggaran_id::text, program] && ${keys}::text[]`)
}

/** Its id or its code. */
function programOf(isi: object): string | undefined {
  const { anggaran_id, program = anggaran_id }: Readonly<Record<string, unknown>> = { ...isi }
  return typeof program === 'string' ? program : undefined
}

function itemOf({ usul_id, tindakan, isi, subject, waktu }: Asked, programs: readonly Anggaran[]): WorkItem {
  const item = {
    due: null,
    since: waktu,
    title: say(tindakan),
    href: `${WAITING_PAGE}?usul=${usul_id}#${usul_id}`,
  }
  if ('individu_id' in isi) return { ...item, individu_id: String(isi.individu_id) }
  const key = programOf(isi)
  const own = programs.find(({ anggaran_id, program }) => key === anggaran_id || key === program)
  if (own) return { ...item, title: `${say(tindakan)}: ${own.nama}`, kode_desa: own.kode_desa }
  const sent: Readonly<Record<string, unknown>> = { ...isi }
  const { periode } = sent
  const named = NAMING_FIELDS.map((name) => sent[name]).filter((value) => typeof value === 'string')
  const month = typeof periode === 'string' && /^\d{4}-\d\d$/.test(periode) ? [formatPeriode(periode)] : []
  return { ...item, subject: subject ?? [...named, ...month].join(', ') }
}

/** They tell two requests of one act apart, and name no resident. */
const NAMING_FIELDS: readonly string[] = ['sumber_desil', 'versi', 'nomor_dokumen', 'nomor']

interface Asked {
  usul_id: string
  tindakan: string
  isi: object
  waktu: Date
  subject?: string | undefined
}

function refusedWork(acts: readonly AnyAct[]): Work {
  return defineWork('usul_berakhir', {
    cost: { kind: 'persetujuan', class: 'opportunity', unit: 'office', minutes: 1 },
    owners: [...new Set(listApprovals(acts).flatMap(({ first }) => first))],
    whenLate: [],
    href: WAITING_PAGE,
    undated: 'It is news for some days. What was asked for keeps its own deadline.',
    async waiting(act) {
      const { rows } = await sql<
        Omit<Asked, 'subject'>
      >`select usul_id, tindakan, isi, waktu from usul_tindakan
        where coalesce(pengusul_id, petugas_id) = ${act.actor.petugas_id} and sebab_penolakan is not null and perkara_id is null
          and diambil_pada > jam() - interval '4 days' and ${inReach(act.tx)}`.execute(act.tx)
      const lapsed = await findLapsedRequests(act, listApprovals(acts))
      const ended = [...rows, ...lapsed.map((one) => ({ ...one, ...one.declared }))]
      const programs = await findPrograms(act, ended)
      return ended.map((one) => itemOf(one, programs))
    },
  })
}

function takeBackWork(acts: readonly AnyAct[]): Work {
  const takeBacks = acts.filter((one): one is CaseAct => one.tindakan === TAKE_BACK)
  const steps = takeBacks.flatMap(stepsOfAct).filter(({ peran_kedua }) => peran_kedua !== '')
  return defineWork('paraf_penarikan', {
    cost: { kind: 'persetujuan', class: 'task', unit: 'family', minutes: 2 },
    owners: [...new Set(steps.map(({ peran }) => peran))],
    whenLate: [...new Set(steps.map(({ peran_kedua }) => peran_kedua))],
    href: '/petugas',
    async waiting(act, reader) {
      const places = steps
        .filter((step) => isOn(step, act.luar) && [step.peran, step.peran_kedua].includes(act.actor.peran))
        .map(({ jenis, dari }) => `${jenis} ${dari}`)
      const isAsked = sql`u.tindakan = ${sql.lit(TAKE_BACK)}
        and p.jenis || ' ' || p.status = any (${[...new Set(places)]}::text[])`
      const asked = await findOnCases(act, reader, 'paraf', isAsked)
      return (reader === 'owner' ? await selectCompletable(act, takeBacks, asked) : asked).map(itemOfCase)
    },
  })
}

/** Take-backs are rare, so each is asked of the rule that its page and its act ask. */
async function selectCompletable(
  act: Act,
  takeBacks: readonly CaseAct[],
  asked: readonly OnCase[],
): Promise<OnCase[]> {
  const free = new Set<string>()
  for (const declared of takeBacks) {
    const ids = asked.filter(({ jenis }) => jenis === declared.kind.jenis).map((one) => one.perkara_id)
    for (const perkara of ids.length > 0 ? await readPerkara(act, declared.kind, ids) : [])
      if (findOptions(act, perkara, [declared]).some(({ problem, isParaf }) => !problem && !isParaf))
        free.add(perkara.perkara_id)
  }
  return asked.filter(({ perkara_id }) => free.has(perkara_id))
}

/** Records for cases that have ended, or that take a step back. */
const RECORD_WORK: Work = defineWork('pencatatan', {
  cost: { kind: 'persetujuan', class: 'task', unit: 'family', minutes: 2 },
  owners: ['kepala_opd'],
  whenLate: ['verifikator'],
  href: '/petugas',
  async waiting(act, reader) {
    const isAsked = sql`u.perkara_id is not null and u.diambil_pada is null
      and (p.tenggat is null or u.tindakan = ${TAKE_BACK})`
    return act.luar.length === 0
      ? []
      : (await findOnCases(act, reader, 'usul_tindakan', isAsked)).map(itemOfCase)
  },
})

interface OnCase {
  perkara_id: string
  jenis: string
  individu_id: string | null
  waktu: Date
}

/** The cases `p` that have not moved since a first officer's row `u`. That officer hears when it is late. */
async function findOnCases(
  { tx, actor }: Act,
  reader: Reader,
  table: 'paraf' | 'usul_tindakan',
  where: RawBuilder<unknown>,
): Promise<OnCase[]> {
  const { rows } = await sql<OnCase>`
    select u.perkara_id, p.jenis, case when p.jalur not like '%khusus' then p.individu_id end as individu_id,
      min(u.waktu) as waktu
    from ${sql.table(table)} u
    join perkara p on p.perkara_id = u.perkara_id and p.urutan = u.urutan and p.kode_kabkota = u.kode_kabkota
    where ${where} and ${inRegency(tx, 'u')} and ${inReach(tx, 'u.kode_kabkota')}
      and u.petugas_id ${reader === 'owner' ? sql`<>` : sql`=`} ${actor.petugas_id}
    group by 1, 2, 3`.execute(tx)
  return rows
}

function itemOfCase({ perkara_id, jenis, individu_id, waktu }: OnCase): WorkItem {
  return {
    // a private case joins no family's row
    ...(individu_id && !findKind(jenis)?.work.isPrivate
      ? { individu_id }
      : { subject: `${say(`jenis.${jenis}`)} ${kodeOf(perkara_id)}` }),
    due: answerDue(waktu),
    href: `/petugas/kasus/${perkara_id}`,
  }
}

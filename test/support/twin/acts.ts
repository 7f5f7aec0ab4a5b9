import { type TProperties, Type } from 'typebox'
import { rolesOf } from '../../../src/core/perkara/act-roles.ts'
import type { AnyAct, CaseAct } from '../../../src/core/perkara/act.ts'
import { ACTS } from '../../../src/main/assembly/features.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { termsOf } from '../aid/anggaran.ts'
import { flatten, type Samples, sampleOf } from '../acts/forms.ts'
import { DESA } from '../regency.ts'
import { paymentsOf, TODAY } from './history.ts'
import { enterFamily, enterProtected, HUSBAND, moveAway, NEIGHBOUR, type Sought, woman } from './people.ts'
import type { Twins } from './twins.ts'
import { atFileStart } from '../lane.ts'

/** The acts that have a door. */
export const DOORS = ACTS.filter((declared) => !('through' in declared && declared.through))

export function nameOf(declared: AnyAct): string {
  return `${isCaseAct(declared) ? declared.kind.jenis : declared.noun}/${declared.tindakan}`
}

export function isOf(declared: AnyAct, role: string): boolean {
  return rolesOf(declared).some((one) => one === role)
}

function isCaseAct(declared: AnyAct): declared is CaseAct {
  return 'kind' in declared
}

export function fieldsOf({ fields, ke }: AnyAct): TProperties {
  return { ...fields, ...Object.values(ke)[0] }
}

/** Fields in which somebody types what they know of her. */
function typedAbout(her: Sought): Samples {
  const { nik, no_kk, nama_lengkap, tanggal_lahir } = her
  return {
    nik,
    no_kk,
    nama_lengkap,
    tanggal_lahir,
    nomor_anggota: nik,
    nomor_pasangan: nik,
    nomor_dicari: nik,
    potongan: `${nik} `.repeat(40),
    sasaran: { nama_lengkap, kode_desa: DESA },
    anggota_keluarga: [{ nama_lengkap, nik, tanggal_lahir, hubungan: 'kepala_keluarga' }],
    orang: [{ nama_lengkap }],
    anggota_survei: [{ nama_lengkap, nik, tanggal_lahir }],
  }
}

/** The text of each field that takes a table about people. */
export const TABLES: Readonly<Record<string, (people: readonly Sought[]) => string>> = {
  tabel: (people) => `no_kk,desil\n${[...new Set(people.map(({ no_kk }) => `${no_kk},2\n`))].join('')}`,
  tabel_pengungsi: (people) =>
    `nama,nik\n${people.map(({ nama_lengkap, nik }) => `${nama_lengkap},${nik}\n`).join('')}`,
  berkas_pembayaran: (people) => paymentsOf(people, 'PKH', TODAY),
  // Only the neighbour's row: see the exceptions in twin.long.test.ts.
  jawaban_bpjs: () =>
    `acuan,nik,status,keterangan\n${uuidFrom('reaktivasi', NEIGHBOUR.individu_id)}-2,,AKTIF,\n`,
}

const USUAL: Samples = {
  kode_desa: DESA,
  kode_kabkota: '3201',
  periode: '2026-11',
  tanggal: TODAY,
  mulai: TODAY,
  dirawat_sampai: TODAY,
  perkiraan_lahir: '2027-03-01',
  jenis_kelamin: 'P',
  program: 'BPNT',
  program_keluarga: ['BPNT'],
  sumber_pbi: 'phk',
  sumber_desil: 'DTSEN',
  versi: '2',
  bukti: 'Dilihat di loket.',
  petugas_id: uuidFrom('petugas', 'mimin'),
  berjalan: 'sulit_sekali',
  setuju_tautan: true,
  saringan_bnba: 'unit=keluarga',
}

/** Each act of this role, sent about the protected people in every way that its fields allow. Returns the acts that never got past their input. */
export async function sendAll(twins: Twins, role: string, acts: readonly AnyAct[]): Promise<string[]> {
  const unfilled: string[] = []
  const own = acts.filter((declared) => isOf(declared, role))
  // a dead husband would refuse what follows
  const isLast = (declared: AnyAct) => Number(declared.tindakan === 'tellKematian')
  for (const declared of own.toSorted((a, b) => isLast(a) - isLast(b))) {
    if (role === 'operator_desa' && 'anggaran_id' in declared.fields) await makeAnggaran(twins, declared)
    const attempts = await listAttempts(twins, declared)
    const reached = []
    for (const [n, attempt] of attempts.entries())
      reached.push(
        await send(twins, role, declared, { ...attempt, id: uuidFrom(role, nameOf(declared), `${n}`) }),
      )
    await twins.tick()
    if (attempts.length > 1 && !reached.includes(true)) unfilled.push(nameOf(declared))
  }
  return unfilled
}

/** Each act gets a programme of its own, since some discard or freeze it. */
async function makeAnggaran(twins: Twins, { tindakan }: AnyAct): Promise<void> {
  const terms = termsOf(Number(TODAY.slice(0, 4)))
  const { nama_program, tahun_anggaran, pagu_program, sumber_dana } = terms
  const [made, form] =
    tindakan === 'grantBantuan'
      ? ['createMendadak', { nama_program, tahun_anggaran, pagu_program, sumber_dana }]
      : ['createAnggaran', terms]
  const payload = { ...form, peristiwa_id: uuidFrom('anggaran', tindakan) }
  await twins.ask('operator_desa', { method: 'POST', url: `/api/v1/anggaran/${made}`, payload })
}

interface Attempt {
  samples: Samples
  /** The case that the act is sent to. */
  perkara_id?: string
}

async function listAttempts(twins: Twins, declared: AnyAct): Promise<Attempt[]> {
  const names = Object.keys(fieldsOf(declared))
  const isOnCase = isCaseAct(declared) && !declared.begin
  const jenis =
    isCaseAct(declared) && (isOnCase || declared.kind.jenis === 'pbi') ? declared.kind.jenis : 'usulan'
  const attempts: Attempt[] = []
  for (const one of [...twins.hidden.slice(0, 2), HUSBAND]) {
    const perkara_id = await findCase(twins, one, jenis)
    const samples = await idsOf(twins, one, perkara_id)
    if (isOnCase && perkara_id) attempts.push({ samples, perkara_id })
    if (!isOnCase && names.some((name) => name in samples)) attempts.push({ samples })
  }
  if (names.some((name) => name in typedAbout(HUSBAND))) {
    const perkara_id = await findCase(twins, NEIGHBOUR, jenis)
    const isAsked = names.includes('individu_id') && !Type.IsOptional(fieldsOf(declared)['individu_id'] ?? {})
    const samples = {
      ...typedAbout(await meetAnother(twins)),
      ...(isAsked && { individu_id: NEIGHBOUR.individu_id }),
    }
    const attempt = { samples, ...(isOnCase && perkara_id && { perkara_id }) }
    // the second finds what the first has made
    attempts.push(attempt, attempt)
  }
  for (const name of names.filter((one) => one in TABLES))
    for (const people of [[NEIGHBOUR], [NEIGHBOUR, ...twins.hidden]])
      attempts.push({ samples: { [name]: await upload(twins, TABLES[name]?.(people) ?? '') } })
  return attempts.length > 0 && !names.includes('jenis_temuan') ? attempts : [...attempts, { samples: {} }]
}

async function findCase(
  { real }: Twins,
  { individu_id }: Sought,
  jenis: string,
): Promise<string | undefined> {
  const { rows } = await real.testDb.owner.query<{ perkara_id: string }>(
    'select perkara_id from perkara where individu_id = $1 and jenis = $2 order by tenggat, perkara_id limit 1',
    [individu_id, jenis],
  )
  return rows[0]?.perkara_id
}

/** Fields that name her, or something of hers, by its id. */
async function idsOf({ real, hidden }: Twins, her: Sought, perkara_id?: string): Promise<Samples> {
  const { individu_id } = her
  const own = {
    individu_id,
    anggota_usul: [individu_id],
    anggota_pbi: [individu_id],
    calon_dipilih: [individu_id],
    // only this kind of answer names a person
    jenis_temuan: 'hak_keliru',
    jawaban_temuan: 'diralat',
    rupiah_hak: 100_000,
  }
  if (!hidden.includes(her)) return own
  const { rows } = await real.testDb.owner.query<Samples>(
    `select (select min(tiket) from tiket where perkara_id = $2) as tiket,
       (select min(pasangan_id::text) from pasangan) as pasangan_id,
       (select array_agg(kabar_id) from kabar where individu_id = $1) as kabar_id`,
    [individu_id, perkara_id],
  )
  const found = Object.entries({ ...rows[0], perkara_id, akar_id: perkara_id }).filter(([, value]) => value)
  return { ...own, ...Object.fromEntries(found) }
}

let met = 100
atFileStart(() => (met = 100))

/** One more protected woman, whose numbers nobody has typed yet. */
export async function meetAnother({ real, twin, haveMoved }: Twins): Promise<Sought> {
  met += 1
  const name = [...String(met)].map(
    (digit) => ['ba', 'ci', 'du', 'fe', 'go', 'ha', 'ji', 'ku', 'le', 'mo'][Number(digit)],
  )
  const her = woman(`Nyai ${name.toReversed().join('')}`, met, 1940 + (met % 50))
  if (haveMoved) {
    await enterFamily(twin, [her])
    await moveAway(twin, her)
  }
  return enterProtected(real, her)
}

async function upload(twins: Twins, text: string): Promise<string> {
  const [name] = await twins.both(({ setara }) => setara.berkas.receive(Buffer.from(text), 'expires'))
  return name
}

/** Values for required fields that the attempt says nothing about: the neighbour, and ids that nothing has. */
function requiredOf(fields: TProperties): Samples {
  const typed = typedAbout(NEIGHBOUR)
  const names = Object.keys(fields).filter((name) => !Type.IsOptional(fields[name] ?? {}))
  return Object.fromEntries(
    names.map((name) => [
      name,
      typed[name] ?? USUAL[name] ?? (name.endsWith('_id') ? uuidFrom(name) : undefined),
    ]),
  )
}

/** Returns whether the act's own rule was reached. */
async function send(twins: Twins, role: string, declared: AnyAct, attempt: Attempt & { id: string }) {
  const { samples, id, perkara_id = uuidFrom(id, 'perkara') } = attempt
  const [ke] = Object.keys(declared.ke)
  const fields = fieldsOf(declared)
  const own = { anggaran_id: uuidFrom('anggaran', declared.tindakan) }
  const input = {
    ...sampleOf(fields, { ...USUAL, ...requiredOf(fields), ...own, ...samples }),
    peristiwa_id: id,
  }
  if (declared.preview) {
    const payload = Object.fromEntries(flatten({ ...input, peristiwa_id: uuidFrom(id, 'page') }))
    await twins.ask(role, { method: 'POST', url: `/petugas/${nameOf(declared)}`, payload })
  }
  const url = `/api/v1/${isCaseAct(declared) ? `perkara/${perkara_id}/${declared.tindakan}` : nameOf(declared)}`
  const { body } = await twins.ask(role, { method: 'POST', url, payload: { ...input, ke } })
  return !body.includes('"masukan.tidak_sah"')
}

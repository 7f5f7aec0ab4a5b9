import { sql } from 'kysely'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { dropConfidential } from '../../core/bahaya/drop-confidential.ts'
import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { openedSubjectKey } from '../../platform/keys/keys-store.ts'
import { say } from '../../platform/lib/language.ts'
import { isWellFormed } from '../../platform/lib/fields/nik.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { birthOf, type IndividuVersi, shownName } from '../../core/penduduk/individu.ts'
import { findAkarBulk } from '../../core/penduduk/merged-store.ts'
import { findFaktaBulk, findFaktaRiwayat, openIndividu } from '../../core/penduduk/open-individu.ts'
import { formatPeriode } from '../../core/periode/calendar.ts'
import { dateOf, monthOf } from '../../core/periode/wib.ts'
import { type Catatan, findCatatan } from '../../core/perkara/catatan.ts'
import type { Cell, Identity, Look, Section } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { subjectOf } from '../../core/perkara/write-steps.ts'
import { ALASAN_TIDAK_LAYAK, getAlasan } from '../../core/aturan/alasan.ts'
import type { Usulan } from './details.ts'
import { splitPrograms } from './family-program.ts'
import { PERAN_FOTO } from '../../core/foto/foto.ts'
import { type Foto, listFoto } from './foto-store.ts'
import { KODE } from './record-nik-elsewhere.ts'
import { usulan } from './steps.ts'
import { messageCell } from './submit-usulan.ts'
import { hidesPerson } from '../../core/perkara/secret.ts'
import { isVillageRegister } from '../../platform/db/installation/pihak.ts'
import { listedSinceSql } from '../../core/penduduk/listed-since.ts'
import { findUsulanRequests } from './requests.ts'

/** The purpose of opening the data; the person can read it. */
const PURPOSE: Keperluan = 'usulan'

/**
 * Roles that decide on what others have said and found. Officers who visit or interview must not see it first, so that
 * they form their own opinion.
 */
export const DECIDERS: readonly string[] = ['verifikator', 'kepala_opd', 'pusdatin']

/** Reads a stored form: its questions and answers in words, and who it says the person is. */
export interface ReadPernyataan {
  tell(isi: string): readonly { tanya: string; jawab: string }[]
  /** `today`: the day on which it was sent. Null for a text that is not a form. */
  declaredIn(isi: string, today: string): Identity | null
  /** A third person's form without his number and story. Null for any other text. */
  withoutReporter(isi: string): string | null
}

/**
 * What officers see of a proposal: the person, the request and the maker's statements. Only officers who visit or
 * decide see everything. Others see only the person: village officers, because they are neighbours, and interviewers,
 * because they must not know earlier findings. `isReported`: a third person sent it. A visitor goes into the house, so
 * she reads only what his form says of the person and the place.
 */
export async function lookUsulan(
  act: Act,
  perkara: Perkara,
  read: ReadPernyataan,
): Promise<Look & { isReported: boolean }> {
  const fakta = await openIndividu(act, subjectOf(usulan, perkara), PURPOSE, perkara.perkara_id)
  const isDecider = DECIDERS.includes(act.actor.peran)
  const rinci = perkara.rinci as Usulan
  const isOffice = isDecider || act.actor.peran === 'operator_desa'
  const listed = isOffice && rinci.jenis_usulan === 'masuk_dtks' ? await findListed(act, perkara) : null
  const nik = (await findMergedNik(act, fakta.individu_id)) ?? fakta.nik
  const own = isVillageRegister(act) ? await findUsulanRequests(act, [perkara.perkara_id]) : null
  const asked = own?.get(perkara.perkara_id)?.text ?? formatAsked(rinci)
  const person = [tellPerson({ ...fakta, nik }, rinci, { isCompared: isDecider, listed, asked })]
  if (isDecider && (await isNikElsewhere(act, perkara))) person[0]?.rows.push(tellNikElsewhere())
  if (hidesPerson(perkara)) person[0]?.rows.push(tellReach())
  const look = { title: shownName(fakta), asked, words: suggestRefusalWords() }
  if (!PERAN_FOTO.includes(act.actor.peran)) return { ...look, sections: person, isReported: false }
  const catatan = await findCatatan(act, usulan, perkara)
  const form = catatan.find(({ jenis }) => jenis === 'pernyataan')
  const reported = form ? read.withoutReporter(form.isi) : null
  const said = await readSaid(act, perkara, catatan, read, isDecider ? null : reported)
  return {
    ...look,
    isReported: reported !== null,
    sections: [...person, ...said],
    ...(isDecider && { declared: await findDeclared(act, perkara, catatan, read) }),
  }
}

/**
 * Somebody who asks to be sealed gets a record of their own, so an earlier one may still show their name. Only whoever decides can
 * bring the two together.
 */
const tellNikElsewhere = (): Cell[] => [
  say('lihat_usulan.nik_ganda'),
  {
    text: say('lihat_usulan.periksa_nik'),
    href: '/petugas/cari',
    tag: say('lihat_usulan.periksa'),
    tone: 'warn',
  },
]

/** The register may have the telephone of somebody from whom the person hides. */
const tellReach = (): Cell[] => [
  say('lihat_usulan.menghubunginya'),
  {
    text: say('lihat_usulan.cara_menghubungi'),
    tag: say('lihat_usulan.jalur_khusus'),
    tone: 'warn',
  },
]

async function isNikElsewhere({ tx }: Act, { perkara_id, kode_kabkota }: Perkara): Promise<boolean> {
  const { rows } =
    await sql`select from anomali where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota}
    and kode = ${KODE} and status = 'terbuka' limit 1`.execute(tx)
  return rows.length > 0
}

/** Who the person is, as the form says. Without a form, as it was typed into the register with the proposal. */
async function findDeclared(
  act: Act,
  perkara: Perkara,
  catatan: readonly Catatan[],
  { declaredIn }: ReadPernyataan,
): Promise<Identity> {
  const { created_at } = perkara
  const form = catatan.find(({ jenis }) => jenis === 'pernyataan')
  const declared = form && declaredIn(form.isi, dateOf(form.waktu))
  if (declared) return declared
  const versions = await findFaktaRiwayat(act, subjectOf(usulan, perkara))
  const first = versions.findLast(({ sampai }) => sampai === null || sampai >= created_at)
  if (!first) throw new Error('a person without facts')
  return { ...first, no_kk: null }
}

/** The suggested text for the person, by reason. */
export function suggestRefusalWords(): Record<string, string> {
  return Object.fromEntries(Object.keys(ALASAN_TIDAK_LAYAK).map((kode) => [kode, getAlasan(kode).kata]))
}

/** The month since which the person is listed, perhaps under the record that theirs was merged into; null if they are not. */
async function findListed(act: Act, { individu_id, kode_kabkota }: Perkara): Promise<string | null> {
  const { rows } = await sql<{ sejak: string | null }>`
    select coalesce(r.terdaftar_sejak, ${listedSinceSql(act)}) as sejak from individu i
    left join individu r on r.individu_id = i.digabung_ke and r.kode_kabkota = i.kode_kabkota
    where i.individu_id = ${individu_id} and i.kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  return rows[0]?.sejak ?? null
}

/** The NIK in the record that the person's own was merged into, if it was. */
async function findMergedNik(act: Act, individu_id: string): Promise<string | null> {
  const akar_id = (await findAkarBulk(act, [individu_id])).get(individu_id)
  return akar_id === undefined ? null : ((await findFaktaBulk(act, [akar_id])).get(akar_id)?.nik ?? null)
}

/** `isCompared`: who the person is stands beside the registers (`declared`). */
function tellPerson(
  fakta: IndividuVersi,
  { kembaran }: Usulan,
  { isCompared, listed, asked }: { isCompared: boolean; listed: string | null; asked: string },
): Section & { rows: (readonly Cell[])[] } {
  const unknown = say('sebutan.belum_diketahui')
  const twin = {
    text: say('lihat_usulan.buka', { kode: kodeOf(kembaran ?? '') }),
    href: `/petugas/kasus/${kembaran}`,
  }
  const who = [
    [say('label.nik'), tellNik(fakta.nik)],
    [say('label.lahir'), birthOf(fakta) ?? unknown],
    [
      say('label.jenis_kelamin'),
      { L: say('label.laki_laki'), P: say('label.perempuan'), '': unknown }[fakta.jenis_kelamin ?? ''],
    ],
  ]
  return {
    title: say('label.orangnya'),
    lead: listed === null && kembaran === null ? 'person' : 'matter',
    gist: [fakta.alamat, fakta.telepon].filter(Boolean).join(' · '),
    rows: [
      [say('label.diusulkan'), asked],
      ...(listed === null
        ? []
        : [
            [
              say('lihat_usulan.sudah_terdaftar'),
              say('lihat_usulan.sejak', { kapan: formatPeriode(monthOf(listed)) }),
            ],
          ]),
      ...(fakta.nama_pilihan ? [[say('lihat_lindung.nama_ktp'), fakta.nama_lengkap]] : []),
      ...(isCompared ? [] : who),
      [say('label.alamat'), fakta.alamat ?? unknown],
      [say('label.telepon'), fakta.telepon ?? unknown],
      ...(kembaran === null ? [] : [[say('lihat_usulan.usulan_sama'), twin]]),
    ],
  }
}

function formatAsked({ jenis_usulan, program }: Pick<Usulan, 'jenis_usulan' | 'program'>): string {
  return [say(`macam_usulan.${jenis_usulan}`), formatPrograms(program)].filter(Boolean).join(': ')
}

function formatPrograms(named: string | null): string {
  const { family, own } = splitPrograms(named)
  return [...own, ...family.map((program) => say('lihat_usulan.untuk_keluarga', { program }))].join(', ')
}

/** A NIK that can't be one was stored as it was written. */
function tellNik(nik: string | null): string {
  if (nik === null) return say('sebutan.belum_ada')
  return isWellFormed(nik) ? nik : say('lihat_usulan.nik_tertulis', { nik })
}

/** `onlyForm` stands for all that the maker has sent. */
async function readSaid(
  act: Act,
  perkara: Perkara,
  catatan: readonly Catatan[],
  { tell }: ReadPernyataan,
  onlyForm: string | null,
): Promise<Section[]> {
  const message = await readMessage(act, perkara)
  const pesan =
    message !== null && NEIGHBOURS.includes(act.actor.peran) ? dropConfidential(message) || null : message
  const foto = await listFoto(act, perkara.perkara_id)
  const said: Cell[][] = [
    ...(pesan === null ? [] : [[say('lihat_usulan.pesan'), pesan]]),
    ...catatan.flatMap((one) => tellCatatan(one, tell)),
    ...foto.filter((one) => !one.isByPetugas).map(tellFoto),
  ]
  return [
    {
      title: say('label.yang_disampaikan'),
      rows: onlyForm === null ? said : tellCatatan({ jenis: 'pernyataan', isi: onlyForm }, tell),
    },
    {
      title: say('lihat_usulan.foto_dari_petugas'),
      rows: foto.filter((one) => one.isByPetugas).map(tellFoto),
    },
  ].filter(({ rows }) => rows.length > 0)
}

function tellFoto({ foto_id, isAda, hasSmall }: Foto, n: number): Cell[] {
  const href = `/petugas/foto/${foto_id}`
  const link = { text: say('lihat_usulan.lihat'), href, ...(hasSmall && { image: `${href}?kecil=ya` }) }
  return [
    say('lihat_usulan.foto_ke', { nomor: n + 1 }),
    isAda ? link : say('sebutan.gambarnya_sudah_dihapus'),
  ]
}

async function readMessage(act: Act, perkara: Perkara): Promise<string | null> {
  const { perkara_id, kode_kabkota } = perkara
  const { rows } = await sql<{ pesan_enc: Buffer | null }>`
    select pesan_enc from usulan where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota}`.execute(
    act.tx,
  )
  const pesan_enc = rows[0]?.pesan_enc
  const key = openedSubjectKey(act, subjectOf(usulan, perkara))
  return pesan_enc ? act.keystore.decryptField(key, messageCell(perkara_id), pesan_enc) : null
}

function tellCatatan({ jenis, isi }: Pick<Catatan, 'jenis' | 'isi'>, tell: ReadPernyataan['tell']): Cell[][] {
  if (jenis !== 'pernyataan') return [[say(`catatan_usulan.${jenis}`), isi]]
  return tell(isi).map(({ tanya, jawab }) => [tanya, jawab])
}

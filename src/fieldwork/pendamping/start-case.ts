import { createHash } from 'node:crypto'
import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { enterScope, SCOPE } from '../../platform/db/scopes.ts'
import { seal } from '../../platform/keys/cipher.ts'
import type { FileStore } from '../../platform/keys/file-store.ts'
import type { SubjectKey } from '../../platform/keys/keys.ts'
import { getSubjectKey } from '../../platform/keys/keys-store.ts'
import { canonicalJson } from '../../platform/lib/codes/jcs.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { findSensitive } from '../../core/form/sensitive-text.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { BAHASA } from '../../platform/lib/words/words.ts'
import { findSameForPublic, type Same } from '../../core/penduduk/search/find-same.ts'
import { NOT_ASKED, type IndividuFakta } from '../../core/penduduk/individu.ts'
import { tickedKriteria } from '../../core/penduduk/keluarga/keluarga.ts'
import { getRow } from '../../core/perkara/perkara-store.ts'
import type { Receipt } from '../../core/perkara/citizen/tiket.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { describeCover, proposeIndividu, writeForm } from '../../intake/usulan/public.ts'
import type { Need } from '../../core/form/need-question.ts'
import { findDangers } from '../../core/bahaya/find-dangers.ts'
import { readAnggota } from '../../core/penduduk/anggota/read-anggota.ts'
import { requireServed } from '../../core/wilayah/require-served.ts'
import { hasBukti, isUntilFit, type Pendamping, type NewPersetujuan } from './pendamping.ts'
import {
  findPlaces,
  freePlaces,
  insertPersetujuan,
  notePendampingDay,
  type PersetujuanTersegel,
} from './client/persetujuan-store.ts'
import { sessionOf } from './run-pendamping.ts'
import type { ProtectionWish } from '../../core/form/protection-question.ts'
import { type HeadAnswer, nameHead } from '../../core/penduduk/anggota/name-head.ts'
import { recordMaker } from '../../core/perkara/amend-cases.ts'

/** What a companion states about a client. */
export type Klien = Pick<
  IndividuFakta,
  | 'nama_lengkap'
  | 'nik'
  | 'tanggal_lahir'
  | 'presisi_tanggal'
  | 'jenis_kelamin'
  | 'telepon'
  | 'alamat'
  | 'kode_desa'
>

export interface NewClientCase extends ProtectionWish, HeadAnswer {
  /** Created with the form: the same form sent twice gives one case. */
  id: string
  klien: Klien
  persetujuan: NewPersetujuan
  /** A `khusus` case is never on a list that other officers can read. */
  jalur: 'langsung' | 'khusus'
  catatan?: string
  /** The others in the family, one on each line: "Siti, 8 tahun, anak". */
  anggota?: string
  /** How the client wants to be met. It seals nobody. */
  needs?: readonly Need[]
  /** What the client finds very hard to do, as codes of RANAH. */
  kesulitan?: readonly string[]
}

interface Deps {
  berkas: FileStore
  pendamping: Pendamping
}

/**
 * A companion submits a client's case together with the consent, in one transaction. For everybody else it looks like
 * a citizen's own case, with the same rows and the same audit entries; only the statement, encrypted with the
 * client's key, contains a hash of the consent. Returns the client's ticket and PIN, or null when the form was sent
 * before: the PIN belongs to the client, so the companion sees it only once. Problems: catatan.peka,
 * persetujuan.bukti_kosong, persetujuan.sampai_salah, pendamping.di_luar_wilayah, pendamping.belum_masuk,
 * pendamping.penuh, pendamping.sehari.
 */
export async function startDampingan(
  setara: ActDeps,
  deps: Deps,
  input: NewClientCase,
): Promise<Receipt | null> {
  const { pendamping } = deps
  const perkara_id = caseOf(pendamping, input.id)
  await freePlaces(setara.db, pendamping)
  await notePendampingDay(setara.db, sessionOf(pendamping), pendamping.pendamping_id)
  return runAct(setara, { ...sessionOf(pendamping), perkara: [perkara_id] }, async (act) => {
    requireFit(act, pendamping, input)
    await enterScope(act, SCOPE.pendamping(pendamping.pendamping_id))
    if (await isSent(act, pendamping, input.id)) return null
    const places = await findPlaces(act, pendamping.pendamping_id)
    await enterScope(act, SCOPE.pendamping(null))
    const receipt = await propose(act, deps, input)
    const persetujuan = await sealPersetujuan(act, deps, input)
    await enterScope(act, SCOPE.pendamping(pendamping.pendamping_id))
    await insertPersetujuan(act, { ...persetujuan, ...places })
    await recordMaker(act, pendamping, perkara_id)
    return receipt
  })
}

/**
 * The case id for a companion's form. The companion's own id is part of it, so nobody can produce the id of another's
 * case.
 */
export function caseOf({ pendamping_id }: Pick<Pendamping, 'pendamping_id'>, id: string): string {
  return uuidFrom('dampingan', pendamping_id, id)
}

function requireFit(act: Act, pendamping: Pendamping, { klien, persetujuan, catatan }: NewClientCase): void {
  requireServed(act, klien.kode_desa)
  if (catatan && findSensitive(catatan).length > 0) throw new Problem('catatan.peka')
  if (!hasBukti(persetujuan)) throw new Problem('persetujuan.bukti_kosong')
  if (!isUntilFit(persetujuan.sampai, dateOf(act.now))) throw new Problem('persetujuan.sampai_salah')
  if (!pendamping.kecamatan.includes(klien.kode_desa.slice(0, 6)))
    throw new Problem('pendamping.di_luar_wilayah')
}

/** Did this form become a case before? `act` is the companion's. */
export async function isSent(act: Act, pendamping: Pendamping, id: string): Promise<boolean> {
  const { rows } = await sql`select from persetujuan where perkara_id = ${caseOf(pendamping, id)}`.execute(
    act.tx,
  )
  return rows.length > 0
}

/** Creates the case in the same way as a citizen's own form. */
async function propose(act: Act, { pendamping }: Deps, input: NewClientCase): Promise<Receipt> {
  const { klien, jalur, catatan = '', anggota = '', kesulitan = [], nama_pilihan = null } = input
  // nothing ticked means unknown, not that nothing is hard
  const disabilitas = kesulitan.length > 0 ? [...kesulitan] : null
  const fakta = { ...NOT_ASKED, nama_ibu_kandung: null, ...klien, nama_pilihan, disabilitas }
  // only the message is searched for danger, so lines about the family that state one go with it
  const pesan = [catatan, findDangers(anggota).length > 0 ? anggota : ''].join('\n').trim()
  const [sama = null] = await findSameForPublic(act, [fakta])
  const [receipt] = await proposeIndividu(act, [
    {
      ...{
        perkara_id: caseOf(pendamping, input.id),
        // a protected client who forgot to ask for secrecy gets a sealed record too
        jalur: sama?.isSealed ? 'khusus' : jalur,
        fakta,
        kanal: 'web',
        sumber_usulan: 'pendamping',
        pengusul: 'diri',
      },
      ...describeCover(input),
      jenis_usulan: 'masuk_dtks',
      program: null,
      no_kk: null,
      bukti: [],
      kriteria: tickedKriteria([]),
      ...nameHead(readAnggota(anggota, dateOf(act.now)), input, dateOf(act.now)),
      needs: input.needs,
      kenal: 'tidak',
      dipilih: await findKlien(act, fakta, sama),
      ...(pesan && { pesan }),
      bahasa: BAHASA.find((one) => one === input.persetujuan.bahasa),
      pernyataan: sayStatement(pendamping, input),
    },
  ])
  if (!receipt) throw new Error('a proposal without a receipt')
  return receipt
}

/**
 * The person in the register with the same NIK, name, birth date and village. The companion gets the same answer with
 * or without a match, so this can't be used to look up a NIK.
 */
async function findKlien(act: Act, fakta: IndividuFakta, sama: Same | null): Promise<string | undefined> {
  if (sama?.cocok !== 'nik_nama') return undefined
  const { rows } = await sql`
    select from individu where individu_id = ${sama.individu_id} and kode_desa = ${fakta.kode_desa}
      and tanggal_lahir = ${fakta.tanggal_lahir}::date and status_hidup = 'hidup'`.execute(act.tx)
  return rows.length > 0 ? sama.individu_id : undefined
}

/** The client's statement, with a hash of the consent. */
function sayStatement(pendamping: Pendamping, input: NewClientCase): string {
  const { klien, persetujuan, id, anggota, kesulitan = [], jalur, tersegel = '' } = input
  const { bukti, keperluan, ...rest } = persetujuan
  const said = canonicalJson({
    ...{ ...rest, keperluan: [...keperluan], saksi: [...rest.saksi] },
    ...{
      bukti: bukti && sha256(bukti),
      pendamping: pendamping.pendamping_id,
      perkara: caseOf(pendamping, id),
    },
  })
  const { kepala = '', nama_kepala = '', nik_kepala } = input
  const hasHead = kepala !== '' || nama_kepala !== ''
  const asked = { ...(hasHead && { tanya_kepala: 'ya' }), ...(nik_kepala && { ada_dewasa: 'ya' }) }
  const answers = {
    ...((anggota || nik_kepala) && { keadaan: { keadaan: '', anggota: anggota ?? '', ...asked } }),
    ...(nik_kepala && { nik_kepala: { nik_kepala } }),
    ...(hasHead && { kepala: { kepala, nama_kepala } }),
    ...(kesulitan.length > 0 && { kesulitan: { kesulitan: kesulitan.join() } }),
  }
  return writeForm(klien, { persetujuan: sha256(Buffer.from(said)), jalur, tersegel }, answers)
}

async function sealPersetujuan(
  act: Act,
  { berkas, pendamping }: Deps,
  { id, klien, persetujuan }: NewClientCase,
): Promise<Omit<PersetujuanTersegel, 'nomor_hari' | 'nomor_terbuka'>> {
  const { perkara_id, individu_id, kode_kabkota } = await getRow(act, caseOf(pendamping, id))
  if (individu_id === null) throw new Error('a proposal about nobody')
  const key = await getSubjectKey(act, individu_id)
  const { saksi, bukti, ...rest } = persetujuan
  const cell = { table: 'persetujuan', column: 'saksi_enc', id: perkara_id }
  const hasWitnesses = rest.cara === 'dua_saksi'
  const file = hasWitnesses ? null : bukti
  return {
    ...{ ...rest, perkara_id, individu_id, kode_kabkota, kode_desa: klien.kode_desa },
    pendamping_id: pendamping.pendamping_id,
    saksi_enc: hasWitnesses ? act.keystore.encryptField(key, cell, JSON.stringify(saksi)) : null,
    bukti_sidik: file && (await keepBukti(berkas.within(act.actor.kabkota), key, perkara_id, file)),
    telepon_bi: hashOf(act, 'telepon', klien.telepon?.replace(/\D/g, '').replace(/^62/, '0')),
    alamat_bi: hashOf(act, 'alamat', plainAddress(klien)),
    bukti_bi: file && hashOf(act, 'berkas', sha256(file)),
  }
}

const FILE_HEAD = Buffer.of(1)

/** Stores the evidence encrypted with the client's key: deleting the key makes every copy unreadable. */
async function keepBukti(berkas: FileStore, key: SubjectKey, id: string, bukti: Uint8Array): Promise<Buffer> {
  const sealed = seal(key, `persetujuan\0bukti\0${id}\0${FILE_HEAD[0]}`, Buffer.from(bukti), FILE_HEAD)
  return Buffer.from(await berkas.put(sealed, 'personKey'), 'hex')
}

/** A normalised address for comparison: letters and digits, within its village. */
function plainAddress({ alamat, kode_desa }: Klien): string | undefined {
  const plain = alamat?.toLowerCase().replace(/[^a-z0-9]/g, '')
  return plain ? `${kode_desa}/${plain}` : undefined
}

function hashOf(act: Act, field: 'telepon' | 'alamat' | 'berkas', text: string | undefined): Buffer | null {
  return text ? act.keystore.blindIndex(field, text) : null
}

function sha256(bytes: Uint8Array): string {
  return createHash('sha256').update(bytes).digest('hex')
}

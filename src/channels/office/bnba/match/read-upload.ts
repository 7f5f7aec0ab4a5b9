import { Type } from 'typebox'
import { runAct } from '../../../../platform/audit/act.ts'
import type { Actor } from '../../../../platform/db/transaction.ts'
import { checkLimit } from '../../../../platform/lib/limits.ts'
import { uuid7 } from '../../../../platform/lib/uuid.ts'
import { dateOf } from '../../../../core/periode/wib.ts'
import { readForm, readOffice } from '../../../../core/perkara/read-input.ts'
import { galatOfFile, wrongField } from '../../../../core/table/read-table.ts'
import { listKabkota } from '../../../../core/wilayah/scope.ts'
import { type ListToCheck, ORIGINS } from '../../../../measures/bnba/match/check-list.ts'
import { readList } from '../../../../measures/bnba/match/read-list.ts'
import type { FormBody } from '../../../../core/perkara/office/form-state.ts'
import type { SentBody } from '../../forms/take-form.ts'
import type { OfficeDeps } from '../../frame/office.ts'
import { readView } from '../../../../platform/lib/formats/table/sheet.ts'

export const UPLOAD_FIELDS = {
  asal_daftar: Type.Enum([...ORIGINS]),
  kode_kabkota: Type.Optional(Type.String({ maxLength: 4 })),
  bentuk: Type.Optional(Type.Enum(['xlsx', 'csv'])),
}

/** A sent form, with its list read. */
export interface Upload extends ListToCheck {
  bytes: Buffer
  /** The kind of file that is asked for, if any. */
  bentuk: 'xlsx' | 'csv' | undefined
  /** The form's texts. A signature comes with them. */
  body: FormBody
}

/** `berkas` is the file itself, or its bytes in base64. Problems name the field that is wrong. */
export async function readUpload(deps: OfficeDeps, actor: Actor, sent: SentBody): Promise<Upload> {
  const now = await runAct(deps, actor, async (act) => act.now)
  const body = textsOf(sent)
  const typed = { ...readForm(UPLOAD_FIELDS, body, ''), peristiwa_id: uuid7(now) }
  const { asal_daftar, bentuk, kode_kabkota = actor.kabkota } = readOffice(UPLOAD_FIELDS, typed)
  if (!listKabkota(actor, deps.wilayah).some(({ kode }) => kode === kode_kabkota))
    throw wrongField('kode_kabkota', 'galat.enum')
  const { berkas } = sent
  const bytes = typeof berkas === 'string' ? Buffer.from(berkas, 'base64') : berkas
  if (!Buffer.isBuffer(bytes) || bytes.length === 0) throw wrongField('berkas', 'galat.required')
  checkLimit('matchBytes', bytes.length)
  const own = actor.tugas.filter((kode) => kode.startsWith(kode_kabkota))
  const [kode_wilayah = kode_kabkota] = own.length === 1 ? own : []
  const list = await readList(bytes, {
    kode_wilayah,
    tanggal: dateOf(now),
    wilayah: deps.wilayah,
    answers: answersOf(body),
    view: readView(body),
  }).catch((error: unknown) => {
    const fault = galatOfFile(error)
    throw fault ? wrongField('berkas', fault) : error
  })
  return { list, bytes, asal_daftar, kode_kabkota, kode_wilayah, bentuk, body }
}

/** A form without its list. */
export function textsOf(sent: SentBody | undefined): FormBody {
  const texts = Object.entries(sent ?? {}).flatMap(([name, value]) =>
    name !== 'berkas' && typeof value === 'string' ? [[name, value] as const] : [],
  )
  return Object.fromEntries(texts)
}

function answersOf(body: FormBody): Record<string, string> {
  const said = Object.entries(body).filter(([name]) => /^kolom\.\d{1,3}$/.test(name))
  return Object.fromEntries(said.map(([name, value]) => [name, String(value)]))
}

/** The fields with which a page sends the same list again. */
export function carryUpload({ bytes, asal_daftar, kode_kabkota, body }: Upload): Record<string, string> {
  return { ...answersOf(body), asal_daftar, kode_kabkota, berkas: bytes.toString('base64') }
}

import type { SheetCheck, SheetField } from '../../../platform/lib/formats/table/sheet.ts'
import { askQuestion, type TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { CHECK } from '../../../core/table/checks/row-checks.ts'
import type { Section } from '../../../core/perkara/look.ts'
import type { Account } from '../account/account.ts'
import { tellDesa } from '../account/tell-account.ts'
import { hasAnybody } from '../compare/find-candidates.ts'
import { formatValue } from '../compare/tell-beda.ts'
import { openNames } from '../mend/tell-ralat.ts'
import { openUsulanFile } from '../read/open-file.ts'
import { toRefusal } from '../read/refusal.ts'
import { type ImporRun, openKept } from '../store/impor-run.ts'
import { type Impor, isListOfGone } from '../store/impor-store.ts'
import { findMissing, type Missing } from './find-missing.ts'

/** A longer list is compared only when its sender asks for it, so that its page opens quickly. */
const MOST_UNASKED = 5_000
const MOST_NAMED = 200

/** Names those whom the register has and a whole list lacks. Each name is logged. */
export async function checkWhole(run: ImporRun, sent: Impor, account: Account): Promise<SheetCheck[]> {
  const { susunan } = sent
  if (!susunan) return []
  const isOfEvents = isListOfGone(sent) || susunan.jenis === 'pergi'
  const lacksProgram = susunan.jenis === 'penerima' && account.granted === undefined
  if (sent.tujuan === 'usulan' || isOfEvents || lacksProgram || !(await run.act(hasAnybody))) return []
  const field = askWhole(susunan.jawaban)
  const isWhole = Boolean(field.jawaban)
  const offer: SheetCheck = { state: 'lulus', text: say('periksa_lembar.lengkap.belum'), fields: [field] }
  if (!isWhole && (account.rows.isi ?? 0) > MOST_UNASKED) return [offer]
  // those whom an earlier reading of this file has stored are in the register like any others
  const sidik_bi = run.keystore.blindIndex('berkas', sent.impor_id)
  // a row of deciles that a check holds is still on the list
  const impor = { ...sent, susunan: { ...susunan, menahan: false }, sidik_bi, kursor: 0 }
  const records = await openUsulanFile(await openKept(run, sent), { ...impor, wilayah: run.wilayah })
  const found = await findMissing(run, impor, records, isWhole).catch(toRefusal)
  if (!Array.isArray(found)) return [{ ...offer, state: 'perhatikan', text: found.pesan }]
  const checks: SheetCheck[] = []
  for (const one of found)
    if (!one.isPartial || one.people.length > 0) checks.push(await nameMissing(run, one))
  const mayBeWhole = isWhole || found.some(({ program, isPartial }) => program && isPartial)
  const [first = offer, ...others] = checks
  return mayBeWhole ? [{ ...first, fields: [field] }, ...others] : checks
}

/** The same names among the differences, for whoever approves the file. Its sender may be a program, and see no sheet. */
export async function lookMissing(run: ImporRun, impor: Impor, account: Account | null): Promise<Section[]> {
  if (!account || impor.tahap !== 'ditinjau' || impor.mengganti_id !== null || impor.dihapus_pada) return []
  return (await checkWhole(run, impor, account)).flatMap(({ text: title, list }) => {
    const rows = list?.items.map(({ text, href }) => [href ? { text, href } : text]) ?? []
    return list ? { title, columns: [list.label], rows } : []
  })
}

function askWhole(answers?: TableAnswers): SheetField {
  const pilihan = ['', 'ya'].map((nilai) => ({
    nilai,
    label: say('periksa_lembar.lengkap.pilihan', { nilai }),
  }))
  const teks = say('periksa_lembar.lengkap.tanya')
  return askQuestion({ tentang: 'baris', parameter: CHECK.whole, teks, pilihan, bawaan: '' }, answers)
}

async function nameMissing(run: ImporRun, { program, isFamily, people }: Missing): Promise<SheetCheck> {
  const who = say('periksa_lembar.lengkap.siapa', {
    unit: isFamily ? 'keluarga' : 'orang',
    program: program ? formatValue('program', { program: [program] }) : 'tanpa',
  })
  if (people.length === 0) return { state: 'lulus', text: say('periksa_lembar.lengkap.semua', { who }) }
  const first = people.slice(0, MOST_NAMED)
  const names = await run.act((act) => openNames(act, first))
  const items = first
    .flatMap((id) => names.get(id) ?? [])
    .map(({ individu_id, nama_lengkap, kode_desa }) => ({
      text: `${nama_lengkap} (${tellDesa(kode_desa, run.wilayah)})`,
      href: `/petugas/individu/${individu_id}`,
    }))
  const label = say('periksa_lembar.lengkap.lihat', {
    jumlah: items.length,
    lain: people.length - first.length,
  })
  const text = say('periksa_lembar.lengkap.kurang', {
    who,
    jumlah: people.length,
    program: program || 'tanpa',
  })
  return { state: 'perhatikan', text, list: { label, items } }
}

import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Choice, Look } from '../../../core/perkara/look.ts'
import type { OfficeSection } from '../../../core/petugas/home.ts'
import { findBundles, findWaiting, findDue } from './catatan-store.ts'
import { type Bundle, describeBundles } from './tell-catatan.ts'
import type { Card } from '../../../core/perkara/approval/card.ts'

const PAGE = '/petugas/catatan_bantuan'
/** Families and files on one page. The next ones follow when these are decided. */
const MOST_SHOWN = 50

export const CATATAN_SECTION: OfficeSection = {
  path: PAGE,
  nama: 'noun.catatan_bantuan',
  keterangan: 'catatan_bantuan.untuk_kepala',
  peran: ['kepala_opd', 'verifikator'],
  isDerived: true,
  isRare: true,
}

/** The notes that wait for this officer, a card for each family or file. */
export async function lookCatatan(act: Act): Promise<Look> {
  const bundles = await findShown(act)
  if (bundles.length === 0) return { sections: [{ title: say('catatan_bantuan.kosong'), rows: [] }] }
  const linkTo = (tindakan: string, chosen: readonly Bundle[]) =>
    `${PAGE}/${tindakan}?${new URLSearchParams(chosen.map(({ bundel_id }) => ['catatan_dipilih', bundel_id]))}`
  const cards = bundles.map(
    (bundle): Card => ({
      title: bundle.title,
      by: bundle.by && `${say('catatan_bantuan.oleh')} ${bundle.by}`,
      rows: [[say('catatan_bantuan.isi'), bundle.lines.join('\n')]],
      page: bundle.href ? { href: bundle.href, text: say('lihat_dulu') } : undefined,
      confirm: { href: linkTo('confirmCatatan', [bundle]), text: say('catatan_bantuan.periksa') },
      end: bundle.mayRefuse
        ? { href: linkTo('refuseCatatan', [bundle]), text: say('refuseCatatan') }
        : undefined,
    }),
  )
  const title = say('catatan_bantuan.menunggu', { jumlah: (await findDue(act)).length })
  const next = {
    href: linkTo('confirmCatatan', bundles),
    text: say('catatan_bantuan.semua', { jumlah: bundles.length }),
  }
  return { sections: [{ title, rows: [], next }], cards }
}

export async function chooseCatatan(act: Act): Promise<Choice[]> {
  return (await findShown(act)).map(({ bundel_id, title, lines }) => ({
    value: bundel_id,
    text: `${title} (${lines.join('; ')})`,
  }))
}

async function findShown(act: Act): Promise<Bundle[]> {
  const ids = await findBundles(act, MOST_SHOWN)
  if (ids.length === 0) return []
  const bundles = await describeBundles(act, await findWaiting(act, ids))
  return bundles.toSorted((a, b) => ids.indexOf(a.bundel_id) - ids.indexOf(b.bundel_id))
}

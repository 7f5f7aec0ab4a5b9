import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Cell, Choice, Look } from '../../../core/perkara/look.ts'
import type { OfficeSection } from '../../../core/petugas/home.ts'
import { countBundles, findBundles, findFirstDue, findWaiting } from './catatan-store.ts'
import { type Bundle, describeBundles } from './tell-catatan.ts'

const PAGE = '/petugas/catatan_bantuan'
/** Families and files on one page. The next ones follow when these are decided. */
const MOST_SHOWN = 50

export const CATATAN_SECTION: OfficeSection = {
  path: PAGE,
  nama: 'noun.catatan_bantuan',
  keterangan: 'catatan_bantuan.untuk_kepala',
  peran: ['kepala_opd', 'verifikator'],
  count: countBundles,
  due: findFirstDue,
  isDerived: true,
  isRare: true,
}

/** The notes that wait for this officer, a row for each family or file. */
export async function lookCatatan(act: Act): Promise<Look> {
  const bundles = await findShown(act)
  if (bundles.length === 0) return { sections: [{ title: say('catatan_bantuan.kosong'), rows: [] }] }
  const linkTo = (tindakan: string, chosen: readonly Bundle[]) =>
    `${PAGE}/${tindakan}?${new URLSearchParams(chosen.map(({ bundel_id }) => ['catatan_dipilih', bundel_id]))}`
  const rows = bundles.map((bundle): Cell[] => [
    bundle.href ? { text: bundle.title, href: bundle.href } : bundle.title,
    bundle.lines.join('\n'),
    bundle.by,
    { text: say('catatan_bantuan.periksa'), href: linkTo('confirmCatatan', [bundle]) },
  ])
  return {
    sections: [
      {
        title: say('catatan_bantuan.menunggu', { jumlah: await countBundles(act) }),
        columns: ['tentang', 'isi', 'oleh', 'langkah'].map((key) => say(`catatan_bantuan.${key}`)),
        rows,
        next: {
          href: linkTo('confirmCatatan', bundles),
          text: say('catatan_bantuan.semua', { jumlah: bundles.length }),
        },
      },
    ],
  }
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

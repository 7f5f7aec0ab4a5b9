import type { FastifyInstance } from 'fastify'
import type { VNode } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { Filter } from '../filter.ts'
import { filterOf, TAKERS, UNDUHAN_PAGE } from '../unduhan/unduhan.ts'
import { listUnduhan, type Unduhan } from '../unduhan/unduhan-store.ts'
import { sayFilter } from '../words.ts'
import { addPage } from '../../../platform/http/add-page.ts'
import { formatMinute } from '../../../core/periode/clock.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'

/** GET /petugas/unduhan: the lists that this officer took within the last day, with their progress. */
export function addUnduhanPages(scope: FastifyInstance, deps: PageDeps): void {
  addPage(scope, deps, {
    path: UNDUHAN_PAGE,
    peran: TAKERS,
    show: async (act) => ({ title: say('noun.unduhan'), body: <Files files={await readFiles(act)} /> }),
  })
}

type OwnFile = Unduhan & { filter: Filter }

/** A list of a region that is no longer the officer's is left out: it is neither continued nor sent. */
async function readFiles(act: Act): Promise<OwnFile[]> {
  return (await listUnduhan(act)).flatMap((unduhan) => {
    try {
      return { ...unduhan, filter: filterOf(unduhan.saringan, act.actor) }
    } catch (error) {
      if (error instanceof Problem) return []
      throw error
    }
  })
}

/** A script reads `plain-page` again while something in it has `data-follow`. */
function Files({ files }: { files: readonly OwnFile[] }): VNode {
  return (
    <div class="plain-page">
      <h1>{say('noun.unduhan')}</h1>
      <p class="dim">{say('unduhan.petunjuk')}</p>
      {files.length === 0 && <p>{say('belum_ada')}</p>}
      {files.map((file) => (
        <File file={file} />
      ))}
      <p>
        <a href="/petugas/bnba">{say('unduhan.ke_daftar')}</a>
      </p>
    </div>
  )
}

function File({ file }: { file: OwnFile }): VNode {
  const { unduhan_id, filter, bentuk, isReady, selesai, waktu, sampai } = file
  // people may be added while it is collected
  const jumlah = isReady ? selesai : Math.max(file.jumlah, selesai)
  return (
    <section class="card">
      <h2>
        <Marked text={sayFilter(filter).join('; ')} />
      </h2>
      <p>{say('unduhan.isi', { jumlah, kapan: formatMinute(waktu) })}</p>
      {isReady ? (
        <>
          {bentuk === 'opensid' && <p class="note warn">{say('unduhan.baca_dulu')}</p>}
          <p>
            <a class="button" href={`${UNDUHAN_PAGE}/${unduhan_id}/berkas`}>
              {say(`unduhan.unduh.${bentuk}`)}
            </a>
          </p>
          <p class="dim">{say('unduhan.sampai', { kapan: formatMinute(sampai) })}</p>
        </>
      ) : (
        <p data-follow="">
          <progress value={selesai} max={jumlah} aria-label={say('unduhan.kemajuan')} />{' '}
          {say('unduhan.berjalan', { selesai, jumlah })}{' '}
          <a href={UNDUHAN_PAGE}>{say('unduhan.lihat_lagi')}</a>
        </p>
      )}
    </section>
  )
}

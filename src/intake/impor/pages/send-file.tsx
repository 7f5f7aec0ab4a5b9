import { Button } from '../../../platform/web/components/button/button.tsx'

/** What the browser offers to choose. A file's format follows from its content. */
export const TABLE_FILES = '.csv,.txt,.tsv,.xlsx,.xls,.ods'

/** The button that sends a file. A script shows how much of it has arrived: a village's line may be slow. */
export function SendFile({ children }: { children: string }) {
  return (
    <>
      <progress hidden aria-label="Berkas sedang dikirim" />
      <Button>{children}</Button>
    </>
  )
}

import { type MessagePort, parentPort } from 'node:worker_threads'
import { runTugas, type Tugas } from './run-task.ts'

/** A worker thread of the engine. It runs one task after the other, on memory that all threads share. */
if (parentPort) listen(parentPort)

function listen(port: MessagePort): void {
  port.on('message', ({ id, tugas }: { id: number; tugas: Tugas }) => {
    void runTugas(tugas)
      .catch((error: unknown) => error)
      .then((hasil) => send(port, hasil instanceof Error ? { id, galat: hasil } : { id, hasil }))
  })
}

function send(port: MessagePort, answer: unknown): void {
  // postMessage of a thread has no target origin.
  // oxlint-disable-next-line unicorn/require-post-message-target-origin
  port.postMessage(answer)
}

-- A visit can turn the ticket of somebody who said that he is family into a neighbour's, and a job does so for stored sheets.
grant update (pengusul) on tiket to setara_petugas, setara_pekerja;

-- A visit can turn the ticket of somebody who said that he is family into a neighbour's.
grant update (pengusul) on tiket to setara_petugas;

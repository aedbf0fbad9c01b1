create table booking (id uuid primary key, account text not null, request text not null, amount bigint not null);
create table purchase (id uuid primary key, cart text not null, articles text not null);
create table voucher (id uuid primary key, code text not null constraint voucher_is_used_once unique);
create table article (id text primary key, stock bigint not null, version bigint not null);
create table seat (name text not null constraint seat_is_sold_once unique deferrable initially deferred);
create table note (subject text not null, content text not null);

-- Without unique keys, so that a trade or confirmation that took effect twice would show in the counts.
create table if not exists trade (portfolio varchar(20) not null, number bigint not null, symbol varchar(20) not null);
create index if not exists trade_portfolio on trade (portfolio);
create table if not exists confirmation (portfolio varchar(20) not null, number bigint not null);
create index if not exists confirmation_portfolio on confirmation (portfolio);
create table if not exists provider_outage (since timestamp with time zone not null);

/** The words that reveal what a box is. */
import { isKind } from "../design/kinds.ts";
import type { Role } from "./roles.ts";

export interface Term {
  readonly role: Role;
  /**
   * How much the word says. A `product` is a name such as Kafka, a `noun` is a role such as “cache,” and a `vague` word
   * such as “server” counts only if there is nothing better.
   */
  readonly strength: "product" | "noun" | "vague";
  /** A `client` runs on the user's device unless a server calls it. No requests pass through a `tool`. */
  readonly trait?: "client" | "tool";
}

export interface Match extends Term {
  /** The matching words, in lowercase. */
  readonly words: string;
  readonly isLast: boolean;
}

/** Each entry lists patterns that are separated by commas. A plural matches too. */
const TERMS: readonly (readonly [Role, Term["strength"], string, Term["trait"]?])[] = [
  [
    "users",
    "vague",
    "user,client,customer,visitor,reader,member,people,person,shopper,buyer,seller,player,viewer,rider,driver,passenger,patient,student,guest,employee,staff,admin,administrator,operator,author,creator,owner,request,uploader,sender,recipient,merchant,device,sensor,phone,traffic",
  ],
  [
    "users",
    "noun",
    "browser,(?:mobile|desktop|client|ios|android|phone|rider|driver|native|react|angular|vue|flutter) (?:app|application|dashboard),(?:web|mobile|desktop|api) client,single page (?:app|application),spa,pwa",
    "client",
  ],
  [
    "users",
    "vague",
    "mobile,ios,android,front ?end,ui,cli,react,angular,vue,flutter,xamarin",
    "client",
  ],
  ["cdn", "product", "cloudfront,cloudflare,fastly,akamai,varnish,front door"],
  ["cdn", "noun", "cdn,content delivery network,edge (?:cache|server|location|network)"],
  ["gateway", "product", "kong,apigee,zuul,tyk,apim,api management"],
  ["gateway", "noun", "gateway,gw,apigw,rate limit(?:er|ing)"],
  ["balancer", "product", "haproxy,nginx,traefik,envoy,caddy,alb,elb,nlb,f5"],
  [
    "balancer",
    "noun",
    "(?:load ?)?balancer,load balancing,lb,proxy,ingress(?: controller)?,traffic manager",
  ],
  [
    "service",
    "vague",
    "service,svc,micro ?service,api,server,app,application,back ?end,bff,monolith,lambda,function,pod,instance,controller,handler,engine,manager,producer,publisher,web,website,ec2,ecs,fargate,django,rails,spring,express,flask,fastapi,nodejs,node js,graphql",
  ],
  ["worker", "product", "sidekiq,celery,resque,flink,spark"],
  [
    "worker",
    "noun",
    "worker,consumer,subscriber,processor,indexer,transcoder,listener,job runner,background job",
  ],
  ["cache", "product", "redis,valkey,memcached?,elasticache,memorystore,hazelcast,dragonfly"],
  ["cache", "noun", "cache,caching"],
  [
    "queue",
    "product",
    "rabbit ?mq,rabbit,sqs,active ?mq,beanstalkd,bull ?mq,nats,service bus,cloud tasks",
  ],
  ["queue", "noun", "queue,mq,broker"],
  ["log", "product", "kafka,kinesis,pulsar,redpanda,msk,event ?hub,event ?bridge,sns"],
  [
    "log",
    "noun",
    "topic,partition,(?:event|message|data|redis) (?:stream|bus),(?:event|commit) log,pub ?sub",
  ],
  ["log", "vague", "stream,bus,exchange"],
  ["registry", "product", "consul,eureka,nacos"],
  ["registry", "noun", "service registry,discovery"],
  ["registry", "vague", "registry"],
  [
    "external",
    "product",
    "s3,gcs,minio,stripe,paypal,adyen,braintree,twilio,sendgrid,mailgun,ses,fcm,apns,auth0,okta,cognito,openai,anthropic,salesforce,google maps,slack",
  ],
  [
    "external",
    "noun",
    "(?:payment|sms|email|mail) (?:gateway|processor),provider,psp,third party,3rd party,smtp,bucket,(?:object|blob|file|cloud|media|image|video) (?:storage|store),data lake",
  ],
  ["external", "vague", "bank,blob,disk,llm"],
  [
    "sql",
    "product",
    "postgres(?:ql)?,mysql,maria ?db,aurora,rds,oracle,sql server,mssql,sqlite,cloud sql,mongo(?: ?db)?,document ?db,neo4j,clickhouse,snowflake,big ?query,redshift,influx ?db,timescale(?: ?db)?,elastic ?search,open ?search,solr",
  ],
  [
    "sql",
    "vague",
    "database,db,rdbms,sql,data ?store,store,storage,data warehouse,index,table,shard,replica,primary,master,slave,standby,secondary,leader,follower",
  ],
  [
    "quorum",
    "product",
    "cassandra,dynamo(?: ?db)?,scylla(?: ?db)?,riak,cosmos(?: ?db)?,couchbase,no ?sql,(?:key value|kv) store",
  ],
  ["raft", "product", "etcd,zookeeper,raft,cockroach(?: ?db)?,spanner,tidb,tikv,yugabyte(?: ?db)?"],
  [
    "none",
    "noun",
    "firewall,waf,dns,route ?53,vpn,(?:nat|internet|transit) gateway,igw,pgbouncer,connection pool,sidecar,service mesh,istio",
  ],
  [
    "none",
    "product",
    "prometheus,grafana,datadog,jaeger,zipkin,kibana,logstash,fluentd,fluent bit,loki,splunk,sentry,cloudwatch,new relic,pagerduty,alertmanager,open ?telemetry,otel,elk,jenkins,github(?: actions)?,gitlab,argo ?cd,terraform,vault",
    "tool",
  ],
  [
    "none",
    "noun",
    "monitoring,observability,logging,tracing,ci cd,ci,developer,(?:container|docker|schema) registry,secrets? manager,config server,dead letter(?: queue| topic)?,dlq,legend",
    "tool",
  ],
  ["none", "vague", "internet,middleware,repository,dao,orm"],
  ["none", "vague", "metric,log,alert,trace", "tool"],
];

const PATTERNS = TERMS.map(([role, strength, list, trait]) => ({
  term: { role, strength, ...(trait && { trait }) },
  pattern: new RegExp(`^(?:${list.replaceAll(",", "|")})s?$`),
}));
const LONGEST_TERM = 3;

function termFor(words: string): Term | undefined {
  return PATTERNS.find(({ pattern }) => pattern.test(words))?.term;
}

/** Splits text into lowercase words. It splits `OrderDB2` into three, but leaves terms such as `MySQL` whole. */
export function wordsIn(text: string): string[] {
  return (text.match(/[\p{L}\p{N}]+/gu) ?? [])
    .flatMap((word) =>
      termFor(word.toLowerCase())
        ? word
        : word.split(/(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})|(?<=[a-zA-Z]{2})(?=\d+$)/),
    )
    .map((word) => word.toLowerCase());
}

/** Returns the terms in some text, in order. A phrase hides the terms inside it, so “payment gateway” isn't a gateway. */
export function termsIn(text: string): Match[] {
  const words = wordsIn(text).filter((word) => !/^(?:\d+|x\d+|[a-z])$/.test(word) || word === "53");
  const matches: Match[] = [];
  for (let start = 0; start < words.length; start++)
    for (let end = Math.min(start + LONGEST_TERM, words.length); end > start; end--) {
      const phrase = words.slice(start, end).join(" ");
      const term = termFor(phrase);
      if (!term) continue;
      matches.push({ ...term, words: phrase, isLast: end === words.length });
      start = end - 1;
      break;
    }
  return matches;
}

/** Returns the kind of component that a product or a synonym means, such as `cache` for “redis.” */
export function kindMeantBy(word: string): string | undefined {
  return termsIn(word.slice(0, 40)).findLast(({ role }) => isKind(role))?.role;
}

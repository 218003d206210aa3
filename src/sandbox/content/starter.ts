/** The small working system that the Sandbox first opens on. */
export const STARTER_DESIGN = `scenario sandbox
add users users rate=200 label="Users"
add lb balancer label="Balancer"
add api service instances=2 threads=8 label="API"
add db sql label="Database"
wire users lb
wire lb api
wire api db
`;

/** What “New design” starts with. */
export const NEW_DESIGN = `scenario sandbox
add users users label="Users"
`;
